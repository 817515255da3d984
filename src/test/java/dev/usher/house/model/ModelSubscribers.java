package dev.usher.house.model;

import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who has which seats of a series, and who was invited to it. */
public record ModelSubscribers(HouseModel house, String series, List<ModelShow> shows) {
  /** One user's bookings of the series, in any state. */
  public List<ModelBooking> datesOf(String user) {
    return house.bookingsOf(user).stream()
        .filter(each -> each.series().equals(series) && shows.contains(each.show))
        .toList();
  }

  private Stream<ModelAgreement> sold() {
    return house.agreements(series).stream().filter(ModelAgreement::isSold);
  }

  /** Those who have seats of the series. */
  public SortedSet<String> users() {
    return sold()
        .filter(each -> !each.seats.isEmpty())
        .map(ModelAgreement::holder)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The kind of ticket for each seat that is agreed with the subscriber. */
  public SortedMap<String, String> agreedWith(String user) {
    return agreedWith(user, any -> true);
  }

  /** The seats and kinds that a renewal offers, which are those without a notice. */
  public SortedMap<String, String> toRenew(String user, Predicate<String> isShown) {
    return kinds(user, each -> each.counts(isShown) && !each.hasNotice);
  }

  /** Whether the subscriber has given notice for all these seats. */
  public boolean hasGivenNotice(String user, Predicate<String> isShown) {
    return !agreedWith(user, isShown).isEmpty() && toRenew(user, isShown).isEmpty();
  }

  /** The same, given the seats that Usher shows; see {@link ModelAgreement#counts}. */
  public SortedMap<String, String> agreedWith(String user, Predicate<String> isShown) {
    return kinds(user, each -> each.counts(isShown));
  }

  private SortedMap<String, String> kinds(String user, Predicate<ModelAgreement> fits) {
    var kinds = new TreeMap<String, String>();
    sold()
        .filter(each -> each.holder().equals(user) && fits.test(each))
        .forEach(each -> kinds.putAll(each.seats));
    return kinds;
  }

  /** The address of the first date that was not given back, or else of any. */
  public String addressOf(String user) {
    return datesOf(user).stream()
        .min(
            Comparator.comparing(
                    (ModelBooking each) -> !each.hasPaidTickets() && !each.hasChangedNight)
                .thenComparing(each -> shows.indexOf(each.show)))
        .orElseThrow()
        .mail
        .buyer();
  }

  /** The bookings of all invitations to this series that a subscriber has got. */
  public List<ModelBooking> invitationsOf(String user) {
    return house.agreements(series).stream()
        .filter(each -> each.invited.contains(user))
        .flatMap(each -> each.bookings.stream())
        .toList();
  }
}
