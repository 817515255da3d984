package dev.usher.house.people;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import dev.usher.api.auth.v1.ConfirmEmailRequest;
import dev.usher.api.auth.v1.MailMove;
import dev.usher.api.auth.v1.PreviewMailMoveRequest;
import dev.usher.api.auth.v1.PreviewMailMoveResponse;
import dev.usher.api.auth.v1.SendBookingLinksRequest;
import dev.usher.api.auth.v1.UpdateContactRequest;
import dev.usher.api.counter.v1.UpdateReservationRequest;
import dev.usher.api.customer.v1.CustomerFile;
import dev.usher.api.customer.v1.CustomerRecord;
import dev.usher.api.customer.v1.EndCustomerLinksRequest;
import dev.usher.api.customer.v1.EraseCustomerRequest;
import dev.usher.api.customer.v1.Erasure;
import dev.usher.api.customer.v1.ExportCustomerRequest;
import dev.usher.api.customer.v1.ExportCustomerResponse;
import dev.usher.api.customer.v1.GetCustomerRequest;
import dev.usher.api.customer.v1.ListRefusalsRequest;
import dev.usher.api.customer.v1.ListRefusalsResponse;
import dev.usher.api.customer.v1.MergeCustomerRequest;
import dev.usher.api.customer.v1.PreviewErasureRequest;
import dev.usher.api.customer.v1.RecordChoice;
import dev.usher.api.customer.v1.SaveCustomerRequest;
import dev.usher.api.imports.v1.ImportCustomerListRequest;
import dev.usher.api.imports.v1.ImportCustomerListResponse;
import dev.usher.api.order.v1.GetBillRequest;
import dev.usher.api.report.v1.BookingHistory;
import dev.usher.api.report.v1.ExportReportRequest;
import dev.usher.api.report.v1.ExportReportResponse;
import dev.usher.api.report.v1.GetBookingHistoryRequest;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelBooking;
import dev.usher.house.model.ModelCustomer;
import dev.usher.house.model.ModelCustomer.Profile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    withCustomer(customer ->
        change(
            house.model.withDuplicates(customer),
            () -> {
              CustomerFile file =
                  clerk.call(GetCustomerRequest.newBuilder().setName(customer.user));
              var profile =
                  newProfile(
                      house, customer.profile.language(), house.chance(50) ? "Has moved" : "");
              var edited =
                  message(profile).setName(customer.user).setEtag(file.getCustomer().getEtag());
              clerk.call(SaveCustomerRequest.newBuilder().setCustomer(edited));
              edited(customer, profile);
              clerk.expectRefusal(
                  SaveCustomerRequest.newBuilder().setCustomer(edited.setNote("Too late")),
                  "ETAG_MISMATCH");
              house.count(Reached.CUSTOMER_IS_EDITED);
            }));
  }

  /** A note that is left as a duplicate has it stays the duplicate's. Any other is taken off. */
  private void edited(ModelCustomer customer, Profile wanted) {
    var note = wanted.note();
    for (var other : house.model.withDuplicates(customer)) {
      if (other.equals(customer) || other.isNoteRemoved || other.profile.note().isEmpty()) {
        continue;
      }
      other.isNoteRemoved = !other.profile.note().equals(wanted.note());
      note = other.isNoteRemoved || customer.profile.note().equals(wanted.note()) ? note : "";
    }
    customer.profile =
        new Profile(
            wanted.displayName(),
            wanted.language(),
            wanted.postalAddress(),
            wanted.telephone(),
            note);
  }

  /** A reservation gets a number of its own, and its customer keeps the saved number. */
  void correctTelephone() {
    house.withBooking(
        each -> each.isOpen() && house.model.customer(each.user()).isPresent(),
        (booking, errand) -> {
          var root = house.model.customer(booking.user()).orElseThrow().root();
          var number = newProfile(house, "", "").telephone();
          change(
              house.model.withDuplicates(root),
              () -> {
                clerk.call(
                    UpdateReservationRequest.newBuilder()
                        .setName(booking.name())
                        .setTelephone(number));
                booking.telephone = number;
                BookingHistory history =
                    clerk.call(GetBookingHistoryRequest.newBuilder().setName(booking.name()));
                Expect.equal(history.getTelephone(), number, "the number of %s", booking.name());
                house.count(Reached.RESERVATION_OF_A_CUSTOMER_GETS_A_NUMBER);
              });
        });
  }

  /** Sometimes the address is removed. */
  void correctAddress() {
    withCustomer(customer -> {
      var address = house.chance(25) && !customer.address.isEmpty() ? "" : patrons.newAddress();
      correct(
          customer,
          address,
          List.of(),
          Optional.empty(),
          () -> {
            house.model.withDuplicates(customer.root()).forEach(each -> each.wasCorrected = true);
            var request =
                UpdateContactRequest.newBuilder().setName(customer.user).setEmail(address);
            if (address.isEmpty()) {
              request.setRemoveEmail(true).setMove(MailMove.newBuilder().setReplaceCodes(true));
            }
            clerk.call(request);
            house.count(
                address.isEmpty()
                    ? Reached.ADDRESS_OF_A_CUSTOMER_IS_REMOVED
                    : Reached.ADDRESS_OF_A_CUSTOMER_IS_CORRECTED);
          });
    });
  }

  /** A buyer asks why a purchase has failed. No sale may be among the answers. */
  void explainRefusals(Patron buyer) {
    ListRefusalsResponse answer =
        clerk.call(ListRefusalsRequest.newBuilder().setParent(buyer.user));
    for (var refused : answer.getRefusalsList()) {
      Expect.that(
          house.model.booking(refused.getName()).filter(ModelBooking::isPaid).isEmpty(),
          "%s is sold, and listed as refused",
          refused.getName());
    }
  }

  /** A customer opens an account at the saved address, and takes the purchases to a new one. */
  void moveWithAccount() {
    withCustomer(customer -> {
      var old = customer.address;
      if (old.isEmpty()
          || house.model.bookingsAt(customer.user, old).isEmpty()
          || !patrons.takeForAccount(old)) {
        return;
      }
      var address = patrons.newAddress();
      var confirmations = new ArrayList<Runnable>();
      // A colleague who ended all links meanwhile would lock the account out.
      change(
          house.model.withDuplicates(customer.root()),
          () -> prepareMove(customer, address).ifPresent(confirmations::add));
      confirmations.forEach(
          confirm -> move(customer, address, List.of(), (moving, from) -> confirm.run()));
    });
  }

  /** Returns the step that confirms the new address, unless a mail on the way there is lost. */
  private Optional<Runnable> prepareMove(ModelCustomer customer, String address) {
    var account = patrons.signUp(customer.address);
    var token = patrons.askForAddress(account, address);
    PreviewMailMoveResponse preview =
        account.caller.call(PreviewMailMoveRequest.newBuilder().setName("users/me"));
    return token
        .filter(any -> preview.getRecordsCount() > 1)
        .map(found ->
            () -> {
              account.caller.call(ConfirmEmailRequest.newBuilder().setToken(found));
              CustomerFile file =
                  clerk.call(GetCustomerRequest.newBuilder().setName(customer.user));
              Expect.equal(
                  file.getCustomer().getEmail(), address, "the address of %s", customer.user);
              house.count(Reached.CUSTOMER_MOVES_WITH_AN_ACCOUNT);
            });
  }

  /**
   * A correction counts for all records of the customer that have the wrong address. There is none
   * after an UpdateContact, since a late copy of that would undo it.
   */
  void correct(
      ModelCustomer customer,
      String address,
      List<ModelBooking> own,
      Optional<ModelBooking> named,
      Runnable call) {
    move(
        customer,
        address,
        own,
        (moving, wrong) ->
            house.replaceCodes(
                moving.stream().filter(each -> !named.equals(Optional.of(each))).toList(),
                wrong,
                address,
                call));
  }

  /**
   * @param call gets the bookings that move, and their address
   */
  private void move(
      ModelCustomer customer,
      String address,
      List<ModelBooking> own,
      BiConsumer<List<ModelBooking>, String> call) {
    var all = house.model.withDuplicates(customer.root());
    if (house.model.isRenewing || all.stream().anyMatch(each -> each.wasCorrected)) {
      return;
    }
    changeAlone(
        all,
        own,
        () -> {
          var wrong = customer.address;
          var corrected =
              all.stream()
                  .filter(each ->
                      each.equals(customer) || (!wrong.isEmpty() && each.address.equals(wrong)))
                  .toList();
          var moving =
              corrected.stream()
                  .flatMap(each -> house.model.bookingsAt(each.user, wrong).stream())
                  .distinct()
                  .toList();
          var checks = moving.stream().map(booking -> house.linksToEnd(booking, wrong)).toList();
          house.circumstances.noteTheft(usersOf(all));
          call.accept(wrong.isEmpty() ? List.of() : moving, wrong);
          for (var each : corrected) {
            each.address = address;
            house.model.readdress(each.user, wrong, address);
          }
          all.forEach(each -> each.buyers.add(each.renewsAs(each.root()).user));
          if (corrected.stream().map(each -> each.profile.language()).distinct().count() == 1) {
            house.model.reads(address, customer.profile.language());
          }
          checks.forEach(Runnable::run);
        });
  }

  private static List<String> usersOf(List<ModelCustomer> customers) {
    return customers.stream().map(each -> each.user).toList();
  }

  /** A thief tries every link in a customer's mail, and the customer asks for new ones. */
  void endLinks() {
    withCustomer(customer -> {
      var person = house.model.withDuplicates(customer.root());
      var users = usersOf(person);
      var addresses =
          person.stream().map(each -> each.address).filter(each -> !each.isEmpty()).toList();
      var own = users.stream().flatMap(user -> house.model.bookingsOf(user).stream()).toList();
      // Guests with one of the addresses lose their links too.
      var guests =
          house.model.bookings().stream()
              .filter(each -> addresses.stream().anyMatch(each.mail()::hasReader))
              .flatMap(each ->
                  Stream.concat(
                      Stream.of(each),
                      each.user().isEmpty()
                          ? Stream.empty()
                          : house.model.bookingsOf(each.user()).stream()));
      var all = Stream.concat(own.stream(), guests).distinct().toList();
      house.circumstances.noteAllLinksEnded(users);
      changeAlone(
          person,
          own,
          () ->
              house.endLinks(users, all, List.of(), Set.of(), () -> endLinks(customer, own, all)));
    });
  }

  private void endLinks(
      ModelCustomer customer, List<ModelBooking> bookings, List<ModelBooking> all) {
    var checks = new ArrayList<Runnable>();
    for (var booking : bookings) {
      checks.add(house.linksToEnd(booking, booking.mail().buyer()));
      var path = booking.name().replace("events/", "/pay/").replace("/bookings", "");
      var bill = GetBillRequest.newBuilder().setName(booking.name() + "/bill");
      for (var link : house.mailboxes.links(booking.mail().buyer(), path)) {
        checks.add(() -> new ApiCaller(house, "thief").withLink(link).expectRefusal(bill));
      }
    }
    Runnable call = () -> clerk.call(EndCustomerLinksRequest.newBuilder().setName(customer.user));
    var person = house.model.withDuplicates(customer.root());
    if (person.stream().anyMatch(each -> !each.address.isEmpty())) {
      // A duplicate without an address gets new codes too, and so does an order without tickets.
      var users = usersOf(person);
      house.model.orders().stream()
          .filter(order -> users.contains(order.customer()))
          .forEach(house.circumstances::noteNewCodes);
      for (var at :
          all.stream()
              .collect(
                  Collectors.groupingBy(
                      each -> each.mail().buyer(), TreeMap::new, Collectors.toList()))
              .entrySet()) {
        var inner = call;
        call = () -> house.replaceCodes(at.getValue(), at.getKey(), at.getKey(), inner);
      }
    }
    call.run();
    checks.forEach(Runnable::run);
    if (!customer.address.isEmpty()) {
      clerk.call(SendBookingLinksRequest.newBuilder().setEmail(customer.address));
    }
  }

  void merge() {
    withCustomer(this::merge);
  }

  /** Merges a customer without duplicates into another, or undoes its merge. */
  private void merge(ModelCustomer other) {
    other
        .mergedInto
        .or(() ->
            house.any(
                house.model.customers().stream()
                    .filter(each ->
                        !each.isErased && each.mergedInto.isEmpty() && !each.equals(other))))
        .filter(any -> house.model.withDuplicates(other).size() == 1)
        .ifPresent(root -> merge(root, other));
  }

  private void merge(ModelCustomer root, ModelCustomer other) {
    boolean undoes = other.mergedInto.isPresent();
    var all =
        Stream.concat(house.model.withDuplicates(root).stream(), Stream.of(other))
            .distinct()
            .toList();
    Runnable merge =
        () -> {
          other.buyers.add(other.renewsAs(undoes ? other : root).user);
          clerk.call(
              MergeCustomerRequest.newBuilder()
                  .setName(root.user)
                  .setOther(other.user)
                  .setUndo(undoes));
          other.mergedInto = Optional.of(root).filter(any -> !undoes);
          other.mergeNumber = house.nextNumber();
          other.isNoteRemoved = false;
          house.count(Reached.SAVED_CUSTOMERS_ARE_MERGED);
        };
    if (other.root().sales == 0) {
      // The model could not tell whose purchase a sale that is under way becomes.
      change(all, merge);
    }
  }

  void erase() {
    withCustomer(customer -> erase(customer, List.of()));
  }

  private void erase(ModelCustomer customer, List<ModelBooking> own) {
    var all = house.model.withDuplicates(customer.root());
    changeAlone(
        all,
        own,
        () ->
            patrons.leavingOutGuests(
                usersOf(all),
                all.stream().map(each -> each.address).toList(),
                choice -> erase(all, choice)));
  }

  /** The person first asks what the house knows about them. */
  private void erase(List<ModelCustomer> all, RecordChoice choice) {
    var users = usersOf(all);
    var name = users.getFirst();
    ExportCustomerResponse export =
        clerk.call(ExportCustomerRequest.newBuilder().setName(name).setChoice(choice));
    Expect.equal(export.getFile().getCustomer().getName(), name, "the export of %s", name);
    Erasure preview =
        operator.call(PreviewErasureRequest.newBuilder().setName(name).setChoice(choice));
    Expect.equal(
        Set.copyOf(preview.getUsersList()), Set.copyOf(users), "those erased with %s", name);
    users.forEach(patrons::noteErasure);
    operator.find(EraseCustomerRequest.newBuilder().setName(name).setChoice(choice));
    all.forEach(each -> each.isErased = true);
    house.count(Reached.SAVED_CUSTOMER_IS_ERASED);
  }

  /** Perhaps merges or erases the customer of reservations whose payment waits at the bank. */
  void interfere(List<ModelBooking> reservations) {
    house
        .model
        .customer(reservations.getFirst().user())
        .ifPresent(customer -> {
          if (house.chance(50)) {
            merge(customer);
          } else {
            erase(customer, reservations);
          }
        });
  }
}
