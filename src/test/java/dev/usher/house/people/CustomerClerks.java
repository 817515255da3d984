package dev.usher.house.people;

import dev.usher.api.auth.v1.SendBookingLinksRequest;
import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import dev.usher.api.auth.v1.UpdateContactRequest;
import dev.usher.api.customer.v1.CustomerFile;
import dev.usher.api.customer.v1.CustomerRecord;
import dev.usher.api.customer.v1.EndCustomerLinksRequest;
import dev.usher.api.customer.v1.EraseCustomerRequest;
import dev.usher.api.customer.v1.Erasure;
import dev.usher.api.customer.v1.GetCustomerRequest;
import dev.usher.api.customer.v1.MergeCustomerRequest;
import dev.usher.api.customer.v1.PreviewErasureRequest;
import dev.usher.api.customer.v1.SaveCustomerRequest;
import dev.usher.api.order.v1.GetBillRequest;
import dev.usher.api.imports.v1.ImportCustomerListRequest;
import dev.usher.api.imports.v1.ImportCustomerListResponse;
import dev.usher.api.report.v1.ExportReportRequest;
import dev.usher.api.report.v1.ExportReportResponse;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelBooking;
import dev.usher.house.model.ModelCustomer;
import dev.usher.house.model.ModelCustomer.Profile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.regex.Pattern;

/** Staff who look after the saved customers, while other errands sell to them. */
record CustomerClerks(SimulatedHouse house, Patrons patrons, ApiCaller clerk, ApiCaller operator) {
  static Profile profileOf(CustomerRecord record) {
    return new Profile(
        record.getDisplayName(),
        record.getLanguage(),
        record.getPostalAddress(),
        record.getTelephone(),
        record.getNote());
  }

  static Profile newProfile(SimulatedHouse house, String language, String note) {
    int number = house.nextNumber();
    return new Profile(
        "Customer " + number,
        language,
        number + " High Street\nLeeds",
        "040 " + (800_000 + number),
        note);
  }

  private static CustomerRecord.Builder message(Profile profile) {
    return CustomerRecord.newBuilder()
        .setDisplayName(profile.displayName())
        .setLanguage(profile.language())
        .setPostalAddress(profile.postalAddress())
        .setTelephone(profile.telephone())
        .setNote(profile.note());
  }

  void save() {
    var profile = newProfile(house, patrons.anyLanguage(), "Likes the aisle");
    var address = house.chance(80) ? patrons.newAddress() : "";
    CustomerRecord saved =
        clerk.call(
            SaveCustomerRequest.newBuilder().setCustomer(message(profile).setEmail(address)));
    house.model.add(new ModelCustomer(saved.getName(), address, profile));
  }

  /** Imports a person twice, and finds them once in the export. Nobody sells to them. */
  void importAndExport() {
    var profile = newProfile(house, "", "");
    var cells =
        "%s,,\"%s\",%s"
            .formatted(profile.displayName(), profile.postalAddress(), profile.telephone());
    var request =
        ImportCustomerListRequest.newBuilder()
            .setFile(ByteString.copyFromUtf8("Name,Email,Address,Phone\n" + cells));
    clerk.call(request);
    ImportCustomerListResponse again = clerk.call(request);
    Expect.equal(
        again.getKnownCount(),
        1,
        "the known lines of a repeated import of %s",
        profile.displayName());
    List<ExportReportResponse> parts =
        clerk.call(ExportReportRequest.newBuilder().setCustomers(Empty.getDefaultInstance()));
    var file = ByteString.copyFrom(parts.stream().map(ExportReportResponse::getContent).toList());
    Expect.equal(
        Pattern.compile(cells, Pattern.LITERAL).matcher(file.toStringUtf8()).results().count(),
        1L,
        "the exported rows of %s",
        profile.displayName());
  }

  /** Mostly one who has bought something. */
  private void withCustomer(Consumer<ModelCustomer> errand) {
    var all = house.model.customers().stream().filter(ModelCustomer::isAvailable).toList();
    house
        .any(all.stream().filter(each -> !house.model.bookingsOf(each.user).isEmpty()))
        .or(() -> house.any(all.stream()))
        .ifPresent(errand);
  }

  /** Does nothing if a colleague is changing one of the records. */
  private static void change(List<ModelCustomer> customers, Runnable change) {
    if (customers.stream().allMatch(ModelCustomer::isAvailable)) {
      customers.forEach(each -> each.isChanging = true);
      try {
        change.run();
      } finally {
        customers.forEach(each -> each.isChanging = false);
      }
    }
  }

  /**
   * Runs a change that ends the customers' links, unless other errands have to do with them.
   *
   * @param own bookings that the calling errand has taken
   */
  private void changeAlone(List<ModelCustomer> customers, List<ModelBooking> own, Runnable change) {
    var others =
        customers.stream()
            .flatMap(each -> house.model.bookingsOf(each.user).stream())
            .filter(each -> !own.contains(each))
            .toList();
    if (others.stream().noneMatch(ModelBooking::isTaken)
        && customers.stream().allMatch(each -> each.sales == 0)) {
      var errands = others.stream().map(ModelBooking::take).toList();
      try {
        change(customers, change);
      } finally {
        errands.forEach(ModelBooking.Errand::close);
      }
    }
  }

  /** A colleague who has read the record before cannot overwrite it. */
  void edit() {
    withCustomer(
        customer ->
            change(
                List.of(customer),
                () -> {
                  CustomerFile file =
                      clerk.call(GetCustomerRequest.newBuilder().setName(customer.user));
                  var profile =
                      newProfile(
                          house, customer.profile.language(), house.chance(50) ? "Has moved" : "");
                  var edited =
                      message(profile).setName(customer.user).setEtag(file.getCustomer().getEtag());
                  clerk.call(SaveCustomerRequest.newBuilder().setCustomer(edited));
                  customer.profile = profile;
                  clerk.expectRefusal(
                      SaveCustomerRequest.newBuilder().setCustomer(edited.setNote("Too late")),
                      "ETAG_MISMATCH");
                  house.count(Reached.CUSTOMER_IS_EDITED);
                }));
  }

  /** Once for each customer, since a late copy of an earlier correction would undo a later one. */
  void correctAddress() {
    withCustomer(
        customer -> {
          if (!customer.wasCorrected && !house.model.isRenewing) {
            changeAlone(
                house.model.withDoubles(customer.root()),
                List.of(),
                () -> correctAddress(customer));
          }
        });
  }

  private void correctAddress(ModelCustomer customer) {
    var address = patrons.newAddress();
    var checks = new ArrayList<Runnable>();
    for (var booking : house.model.bookingsOf(customer.user)) {
      if (booking.mail().buyer().equals(customer.address)) {
        checks.add(house.linksToEnd(booking, customer.address));
      }
    }
    customer.wasCorrected = true;
    house.circumstances.noteTheft(usersOf(house.model.withDoubles(customer.root())));
    clerk.call(UpdateContactRequest.newBuilder().setName(customer.user).setEmail(address));
    house.model.corrected(customer, address);
    checks.forEach(Runnable::run);
    house.count(Reached.ADDRESS_OF_A_CUSTOMER_IS_CORRECTED);
  }

  private static List<String> usersOf(List<ModelCustomer> customers) {
    return customers.stream().map(each -> each.user).toList();
  }

  /** A thief tries every link in a customer's mail, and the customer asks for new ones. */
  void endLinks() {
    withCustomer(
        customer -> {
          var person = house.model.withDoubles(customer.root());
          var users = usersOf(person);
          var addresses =
              person.stream().map(each -> each.address).filter(each -> !each.isEmpty()).toList();
          var own = users.stream().flatMap(user -> house.model.bookingsOf(user).stream()).toList();
          // Guests with one of the addresses lose their links too.
          var guests =
              house.model.bookings().stream()
                  .filter(each -> addresses.stream().anyMatch(each.mail()::hasReader))
                  .flatMap(
                      each ->
                          Stream.concat(
                              Stream.of(each),
                              each.user().isEmpty()
                                  ? Stream.empty()
                                  : house.model.bookingsOf(each.user()).stream()));
          var all = Stream.concat(own.stream(), guests).distinct().toList();
          change(
              person, () -> house.endLinks(users, all, List.of(), () -> endLinks(customer, own)));
        });
  }

  private void endLinks(ModelCustomer customer, List<ModelBooking> bookings) {
    var checks = new ArrayList<Runnable>();
    for (var booking : bookings) {
      checks.add(house.linksToEnd(booking, booking.mail().buyer()));
      var path = booking.name().replace("events/", "/pay/").replace("/bookings", "");
      var bill = GetBillRequest.newBuilder().setName(booking.name() + "/bill");
      for (var link : house.mailboxes.links(booking.mail().buyer(), path)) {
        checks.add(() -> new ApiCaller(house, "thief").withLink(link).expectRefusal(bill));
      }
    }
    clerk.call(EndCustomerLinksRequest.newBuilder().setName(customer.user));
    checks.forEach(Runnable::run);
    if (!customer.address.isEmpty()) {
      clerk.call(SendBookingLinksRequest.newBuilder().setEmail(customer.address));
    }
  }

  void merge() {
    withCustomer(this::merge);
  }

  /** Merges a customer without doubles into another, or undoes its merge. */
  private void merge(ModelCustomer other) {
    boolean undoes = other.mergedInto.isPresent();

    other
        .mergedInto
        .or(
            () ->
                house.any(
                    house.model.customers().stream()
                        .filter(
                            each ->
                                !each.isErased
                                    && each.mergedInto.isEmpty()
                                    && !each.equals(other))))
        .filter(any -> house.model.withDoubles(other).size() == 1)
        .ifPresent(
            root ->
                change(
                    List.of(root, other),
                    () -> {
                      clerk.call(
                          MergeCustomerRequest.newBuilder()
                              .setName(root.user)
                              .setOther(other.user)
                              .setUndo(undoes));
                      other.mergedInto = Optional.of(root).filter(any -> !undoes);
                      house.count(Reached.SAVED_CUSTOMERS_ARE_MERGED);
                    }));
  }

  void erase() {
    withCustomer(customer -> erase(customer, List.of()));
  }

  private void erase(ModelCustomer customer, List<ModelBooking> own) {
    var all = house.model.withDoubles(customer.root());
    changeAlone(
        all,
        own,
        () -> {
          var users = all.stream().map(each -> each.user).toList();
          Erasure preview =
              operator.call(PreviewErasureRequest.newBuilder().setName(users.getFirst()));
          Expect.equal(
              Set.copyOf(preview.getUsersList()),
              Set.copyOf(users),
              "those erased with %s",
              users.getFirst());
          users.forEach(patrons::noteErasure);
          operator.find(EraseCustomerRequest.newBuilder().setName(users.getFirst()));
          all.forEach(each -> each.isErased = true);
          house.count(Reached.SAVED_CUSTOMER_IS_ERASED);
        });
  }

  /** Perhaps merges or erases the customer of reservations whose payment waits at the bank. */
  void interfere(List<ModelBooking> reservations) {
    house
        .model
        .customer(reservations.getFirst().user())
        .ifPresent(
            customer -> {
              if (house.chance(50)) {
                merge(customer);
              } else {
                erase(customer, reservations);
              }
            });
  }
}
