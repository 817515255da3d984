package dev.usher.house.people;

import com.fasterxml.jackson.databind.JsonNode;
import dev.usher.api.auth.v1.Role;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelShow;
import dev.usher.house.model.ModelShow.Deadline;
import dev.usher.house.world.EventLoop;
import dev.usher.house.world.HouseNode;
import dev.usher.house.world.SimulatedCluster;
import dev.usher.house.world.SimulatedProcess;
import dev.usher.replica.ClusterVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The script of a simulation: three days on which people come while things go wrong, the last that
 * of the shows, and two more after the shows are archived and their guests erased. Each evening the
 * faults end, and all must come to rest and add up.
 */
public final class Season {
  private static final int ERRANDS_A_DAY = 70;
  private static final Duration BETWEEN_DAYS = Duration.ofDays(3);
  private static final Duration UNTIL_SHOWS = BETWEEN_DAYS.multipliedBy(2).plusHours(12);
  private static final Duration BUSY_TIME = Duration.ofSeconds(45);
  private static final int FIRST_ACCOUNTS = 7;

  /** Longer than any deadline of a payment, and than the pauses of all background work. */
  private static final Duration EVENING_HOUR = Duration.ofMinutes(65);

  private static final Duration WORK_IN_AN_HOUR = Duration.ofSeconds(8);
  private static final int MAX_EVENING_HOURS = 10;

  /** How often an action is chosen on each of the three days, relative to the others. */
  private record Errand(Runnable action, int first, int second, int third) {
    int weightOn(int day) {
      return List.of(first, second, third).get(day);
    }
  }

  private final SimulatedHouse house;
  private final Patrons patrons;
  private final Shoppers shoppers;
  private final TicketOwners owners;
  private final Operators operators;
  private final OwnSite site;
  private ApiCaller boxOffice;
  private Organizers organizers;
  private Till till;
  private Clerks clerks;
  private Gates gates;
  private Treasurers treasurers;
  private BankStatements statements;
  private Auditor auditor;
  private BalanceReaders balances;
  private Settlers settlers;
  private Bookkeepers bookkeepers;
  private Restores restores;
  private ReportReaders reports;
  private OrderBook orderBook;
  private OrderBuyers baskets;
  private OrderClerks orderClerks;
  private SeriesBuyers subscribers;
  private NightChangers nights;
  private TelephoneOrders orders;
  private BillPayers bills;
  private SubscriptionClerks subscriptions;
  private RenewalClerks renewals;
  private CustomerClerks customers;
  private OldSystem oldSystem;

  public Season(SimulatedProcess process, SimulatedCluster cluster, HouseFaults faults) {
    this.house = new SimulatedHouse(process, cluster, faults);
    this.patrons = new Patrons(house);
    this.shoppers = new Shoppers(house, patrons);
    this.owners = new TicketOwners(house, patrons);
    this.operators = new Operators(house);
    this.site = new OwnSite(house, patrons, shoppers, owners);
  }

  /** A new action of the product gets its line here, and its rule in the model. */
  private List<Errand> errands() {
    return List.of(
        new Errand(shoppers::browse, 1, 1, 1),
        new Errand(shoppers::shopAsGuest, 15, 7, 4),
        new Errand(
            () -> patrons.withAccount(buyer -> shoppers.shop(buyer, house.anyShow())), 15, 7, 4),
        new Errand(shoppers::raceForASeat, 3, 1, 1),
        new Errand(baskets::shopAsGuest, 4, 4, 2),
        new Errand(() -> patrons.withAccount(baskets::shop), 7, 4, 2),
        new Errand(baskets::raceForAVoucher, 2, 2, 1),
        new Errand(() -> patrons.withAccount(baskets::exchange), 2, 5, 3),
        new Errand(() -> patrons.withAccount(baskets::look), 1, 2, 1),
        new Errand(baskets::returnAGift, 2, 2, 1),
        new Errand(baskets::correctAddress, 3, 1, 0),
        new Errand(() -> patrons.withAccount(subscribers::subscribe), 6, 1, 0),
        new Errand(() -> patrons.withAccount(subscribers::chooseDates), 2, 2, 1),
        new Errand(subscribers::subscribeAtTheCounter, 2, 1, 0),
        new Errand(() -> patrons.withAccount(nights::changeOwn), 3, 3, 1),
        new Errand(nights::changeByAddress, 2, 1, 0),
        new Errand(subscriptions::serve, 5, 5, 3),
        new Errand(subscriptions::sellAndServe, 3, 1, 0),
        new Errand(bills::keepForDays, 4, 0, 0),
        new Errand(bills::keepAndInvoice, 4, 2, 1),
        new Errand(subscribers::renew, 2, 4, 1),
        new Errand(renewals::invite, 3, 2, 2),
        new Errand(
            () -> {
              renewals.invite();
              bills.settleLater(true);
            },
            3,
            2,
            1),
        new Errand(() -> bills.settleLater(true), 3, 3, 2),
        new Errand(() -> bills.settleLater(false), 2, 1, 1),
        new Errand(customers::save, 1, 1, 0),
        new Errand(customers::importAndExport, 1, 1, 0),
        new Errand(customers::edit, 1, 1, 1),
        new Errand(customers::correctTelephone, 1, 2, 1),
        new Errand(customers::correctAddress, 1, 2, 1),
        new Errand(customers::moveWithAccount, 1, 2, 1),
        new Errand(() -> patrons.withAccount(customers::explainRefusals), 1, 1, 1),
        new Errand(customers::endLinks, 2, 2, 2),
        new Errand(customers::merge, 2, 2, 1),
        new Errand(customers::erase, 0, 1, 2),
        new Errand(orderClerks::sell, 3, 2, 2),
        new Errand(bills::keepAndSettle, 6, 4, 2),
        new Errand(orderClerks::issueVoucher, 2, 1, 1),
        new Errand(orderClerks::importVoucher, 1, 1, 0),
        new Errand(orderClerks::takeBackAVoucher, 0, 1, 1),
        new Errand(orderClerks::replaceCode, 1, 1, 1),
        new Errand(orderClerks::giveCredit, 1, 1, 1),
        new Errand(orderClerks::payOutCredit, 0, 2, 2),
        new Errand(
            () -> patrons.with(buyer -> !buyer.savedCard.isEmpty(), shoppers::chat), 4, 3, 1),
        new Errand(() -> patrons.with(buyer -> buyer.isConfirmed, shoppers::joinWaitlist), 3, 8, 4),
        new Errand(
            () -> patrons.with(buyer -> !buyer.waitsFor.isEmpty(), shoppers::takeOffer), 1, 8, 8),
        new Errand(
            () -> organizers.edit(show -> shoppers.waitByLink(show, organizers.sellOut(show))),
            3,
            3,
            1),
        new Errand(patrons::signUp, 2, 1, 1),
        new Errand(() -> patrons.withAccount(patrons::saveCard), 1, 1, 0),
        new Errand(() -> patrons.withAccount(patrons::changePassword), 1, 1, 1),
        new Errand(() -> patrons.withAccount(patrons::logOut), 1, 0, 0),
        new Errand(() -> patrons.loseAccount(operators.caller()), 1, 1, 0),
        new Errand(() -> patrons.with(any -> true, patrons::findTickets), 1, 1, 1),
        new Errand(new NewsletterReaders(house, patrons, boxOffice)::comeAndGo, 2, 1, 1),
        new Errand(
            () ->
                patrons.with(any -> true, customer -> patrons.erase(customer, operators.caller())),
            0,
            1,
            1),
        new Errand(() -> patrons.withAccount(owners::list), 1, 2, 2),
        new Errand(() -> patrons.with(patrons::wasNamedByAGuest, owners::list), 1, 4, 3),
        new Errand(() -> patrons.withAccount(owners::trespass), 1, 2, 1),
        new Errand(owners::look, 3, 5, 5),
        new Errand(owners::nameOnReceipt, 1, 2, 1),
        new Errand(() -> owners.giveBack(any -> true), 3, 6, 3),
        new Errand(() -> owners.raceAClerk(clerks), 4, 7, 3),
        new Errand(owners::sendOn, 3, 7, 4),
        new Errand(() -> owners.correctAddress(boxOffice, customers), 3, 2, 1),
        new Errand(clerks::sell, 6, 4, 4),
        new Errand(clerks::sellOnInvoice, 3, 3, 2),
        new Errand(
            new RegularCustomers(house, patrons, clerks, boxOffice, operators.caller())::serve,
            2,
            2,
            1),
        new Errand(clerks::takeTheRestOfAnInvoice, 0, 1, 1),
        new Errand(statements::recordOne, 2, 2, 2),
        new Errand(settlers::serveASchool, 4, 3, 2),
        new Errand(settlers::serveACaller, 2, 5, 3),
        new Errand(settlers::takeAJointPaymentBack, 5, 3, 2),
        new Errand(settlers::payWhatIsOwed, 1, 2, 2),
        new Errand(settlers::findALateTransfer, 3, 2, 1),
        new Errand(onlyFrom(ClusterVersion.V12, settlers::sellTheCollectedSeats), 2, 2, 1),
        new Errand(settlers::findATransfer, 1, 1, 1),
        new Errand(clerks::reserve, 4, 3, 2),
        new Errand(orders::change, 2, 2, 1),
        new Errand(orders::move, 2, 1, 1),
        new Errand(orders::correctContact, 1, 1, 1),
        new Errand(orders::payByLink, 4, 3, 2),
        new Errand(clerks::serveReservation, 3, 2, 2),
        new Errand(clerks::takeBack, 2, 4, 3),
        new Errand(clerks::takeBackNight, 2, 3, 2),
        new Errand(clerks::payOut, 1, 1, 1),
        new Errand(clerks::moveSeats, 1, 3, 2),
        new Errand(clerks::exchange, 3, 8, 5),
        new Errand(clerks::reissue, 1, 3, 3),
        new Errand(till::changeShifts, 1, 1, 1),
        new Errand(till::goToTheSafe, 1, 1, 1),
        new Errand(till::correctMethod, 2, 2, 1),
        new Errand(till::takeAPaymentBack, 1, 1, 1),
        new Errand(till::correctKind, 3, 3, 1),
        new Errand(clerks::answerTheTelephone, 1, 1, 1),
        new Errand(clerks::tidyWaitlist, 0, 1, 1),
        new Errand(gates::admit, 1, 4, 30),
        new Errand(gates::keepLists, 0, 0, 2),
        new Errand(() -> organizers.edit(organizers::changePrices), 3, 2, 1),
        new Errand(() -> organizers.edit(organizers::pause), 2, 1, 0),
        new Errand(() -> organizers.edit(organizers::changeCodes), 1, 1, 0),
        new Errand(() -> organizers.edit(organizers::blockARow), 1, 1, 0),
        new Errand(() -> organizers.edit(organizers::writeToHolders), 0, 1, 1),
        new Errand(() -> organizers.edit(organizers::move), 1, 2, 0),
        new Errand(() -> organizers.edit(organizers::cancel), 1, 1, 1),
        new Errand(organizers::correctPlan, 1, 1, 0),
        new Errand(organizers::planAhead, 1, 0, 0),
        new Errand(treasurers::credit, 2, 4, 4),
        new Errand(treasurers::extendAnInvoice, 3, 5, 5),
        new Errand(treasurers::lowerADonation, 1, 2, 1),
        new Errand(orderClerks::lowerAGift, 1, 1, 1),
        new Errand(treasurers::takeMoneyAtProvider, 1, 4, 3),
        new Errand(treasurers::takeMoneyOfAnOrder, 1, 2, 1),
        new Errand(treasurers::decideDisputes, 0, 1, 1),
        new Errand(treasurers::runOutOfMoney, 1, 2, 2),
        new Errand(treasurers::report, 1, 1, 1),
        new Errand(reports::compareOwed, 1, 1, 1),
        new Errand(treasurers::chargeACard, 1, 0, 0),
        new Errand(oldSystem::handOver, 3, 2, 1),
        new Errand(oldSystem::handOverASubscriber, 2, 1, 0),
        new Errand(oldSystem::takeBack, 1, 2, 2),
        new Errand(operators::hireAndDismiss, 1, 1, 0),
        new Errand(operators::lendAKey, 0, 1, 1),
        new Errand(operators::tendIntegrations, 1, 1, 0),
        new Errand(operators::maintain, 0, 1, 0));
  }

  /** A cluster that has not finished its upgrade would put the errand off for ever. */
  private Runnable onlyFrom(int clusterVersion, Runnable action) {
    return house.cluster.version() >= clusterVersion ? action : () -> {};
  }

  private List<Errand> errandsOfTheSite() {
    return List.of(
        new Errand(site::sell, 9, 7, 4),
        new Errand(site::sendToCheckout, 2, 2, 1),
        new Errand(site::recover, 4, 3, 2),
        new Errand(site::giveBack, 2, 4, 3),
        new Errand(site::refund, 1, 3, 3),
        new Errand(site::erase, 1, 2, 2));
  }

  /** Blocks until the season has ended. */
  public void play() {
    var gala = setUp();
    var oldDisks = house.cluster.disks();
    organizers.announceRoom(gala);
    var entrants =
        house.customers.values().stream()
            .filter(account -> house.chance(50))
            .<Runnable>map(
                account -> () -> patrons.occupy(account, buyer -> shoppers.enterRoom(buyer, gala)))
            .toList();
    // Subscribers come early, since the small hall soon has no seat that is free at all dates.
    Stream<Runnable> early =
        Stream.of(nights::changeByAddress, () -> patrons.withAccount(nights::changeOwn));
    var first = new ArrayList<>(early.filter(any -> house.chance(60)).toList());
    first.add(subscriptions::sellAndServe);
    first.addAll(entrants);
    day(0, first);
    organizers.endRoom(
        gala,
        house.customers.values().stream()
            .filter(customer -> !customer.isGuest && !customer.isErased)
            .toList());
    for (int day = 1; day < 3; day++) {
      boolean bootsOldDisks = house.faults.comesToday(HouseFaults.Kind.RESTORE);
      boolean losesDisks = house.faults.comesToday(HouseFaults.Kind.RESTORE);
      if (bootsOldDisks || losesDisks) {
        skipTo(BETWEEN_DAYS.multipliedBy(day).minusDays(1));
        if (bootsOldDisks) {
          restores.bootOldDisks(oldDisks);
        }
        if (losesDisks) {
          new LastSales(house, patrons, orderBook, restores, boxOffice).play();
        }
        evening();
      }
      if (house.chance(50)) {
        oldDisks = house.cluster.disks();
      }
      skipTo(BETWEEN_DAYS.multipliedBy(day));
      organizers.actBeforeTheCrowd();
      day(day, new Latecomers(house, patrons, owners).errands(BUSY_TIME));
    }
    var copiedDays = restores.copiedDays();
    skipTo(Duration.ofDays(45));
    busy(
        Stream.<Runnable>of(treasurers::credit, treasurers::credit, treasurers::takeMoneyAtProvider)
            .toList(),
        Duration.ofSeconds(10));
    evening();
    house.model.bookings().forEach(booking -> booking.mail().mayBeMissing());
    skipTo(Duration.ofDays(200));
    evening();
    restores.requireKept(copiedDays);
    operators.searchForSecrets();
  }

  private ModelShow setUp() {
    // The first node creates the operator's account after the first election.
    house.sleep(Duration.ofSeconds(5));
    operators.setUp();
    boxOffice = operators.hire("clerk", Role.ROLE_BOX_OFFICE);
    var finance = operators.hire("finance", Role.ROLE_FINANCE);
    var organizer = operators.hire("organizer", Role.ROLE_ORGANIZER);
    organizers = new Organizers(house, organizer, this::schedule);
    till = new Till(house, boxOffice);
    clerks = new Clerks(house, patrons, boxOffice, till);
    gates = new Gates(house, clerks, boxOffice);
    treasurers = new Treasurers(house, finance);
    statements = new BankStatements(house, finance);
    orderBook = new OrderBook(house, finance);
    baskets = new OrderBuyers(house, patrons, orderBook);
    orderClerks = new OrderClerks(house, patrons, orderBook, till, boxOffice, finance);
    settlers = new Settlers(house, clerks, orderClerks);
    subscribers = new SeriesBuyers(house, patrons, baskets, orderClerks);
    nights = new NightChangers(house, patrons, subscribers, orderClerks);
    customers = new CustomerClerks(house, patrons, boxOffice, operators.caller());
    orders = new TelephoneOrders(house, clerks, customers, boxOffice);
    bills = new BillPayers(house, orderClerks, subscribers, orders);
    subscriptions = new SubscriptionClerks(house, orderClerks, subscribers, bills, orders, clerks);
    oldSystem = new OldSystem(house, patrons, clerks, operators.caller(), boxOffice);
    reports = new ReportReaders(house, finance);
    auditor =
        new Auditor(house, finance, orderBook, reports, new ShowLists(house, boxOffice, organizer));
    balances = new BalanceReaders(house, finance, auditor);
    bookkeepers = new Bookkeepers(house, finance);
    restores = new Restores(house, operators, auditor, finance);
    var gala = organizers.openSeason(BETWEEN_DAYS.minusDays(1));
    house.model.shows().forEach(show -> operators.keepSecret(gates.setUp(show)));
    if (house.cluster.version() >= ClusterVersion.V12) {
      site.setKey(operators.admitSite());
    }
    till.changeShifts();
    SeriesBuyers.setUp(house, organizer);
    renewals = new RenewalClerks(house, boxOffice, finance);
    orderClerks.importVoucher();
    oldSystem.handOverASubscriber();
    customers.save();
    customers.save();
    house.together(Collections.nCopies(FIRST_ACCOUNTS, (Runnable) patrons::signUp));
    house.together(
        Collections.nCopies(FIRST_ACCOUNTS / 2, () -> patrons.withAccount(patrons::saveCard)));
    return gala;
  }

  /**
   * The shows start one after the other. Most of their deadlines fall into the last day's crowd.
   */
  private Map<Deadline, Long> schedule() {
    var start = UNTIL_SHOWS.plusMinutes(1 + 75L * house.model.shows().size());
    var times = new EnumMap<Deadline, Long>(Deadline.class);
    times.put(Deadline.START, start.toMillis());
    times.put(Deadline.DOORS, start.minusMinutes(house.upTo(90)).toMillis());
    for (var deadline : Latecomers.DEADLINES) {
      var inTheCrowd =
          BETWEEN_DAYS.multipliedBy(2).plus(house.loop.between(BUSY_TIME.dividedBy(3), BUSY_TIME));
      times.put(
          deadline,
          (house.chance(70) ? inTheCrowd : start.minusMinutes(house.upTo(30))).toMillis());
    }
    times.replaceAll((deadline, sinceStartMs) -> EventLoop.START_MS + sinceStartMs);
    return times;
  }

  private void skipTo(Duration sinceStart) {
    house.loop.skip(sinceStart.minusMillis(house.loop.millis() - EventLoop.START_MS));
    house.story.tell("TIME", "day " + sinceStart.toDays());
    house.sleep(Duration.ofSeconds(2));
  }

  private void day(int day, List<Runnable> atOnce) {
    var choices =
        Stream.concat(errands().stream(), errandsOfTheSite().stream().filter(_ -> site.isOpen()))
            .flatMap(errand -> Collections.nCopies(errand.weightOn(day), errand.action()).stream())
            .toList();
    var all = new ArrayList<>(atOnce);
    for (int i = 0; i < ERRANDS_A_DAY; i++) {
      all.add(atAnyTime(house.loop.anyOf(choices)));
    }
    if (house.faults.comesToday(HouseFaults.Kind.CROWD)) {
      all.add(atAnyTime(new GuestCrowd(house, patrons, shoppers)::come));
    }
    if (house.faults.comesToday(HouseFaults.Kind.RESTORE)) {
      all.add(atAnyTime(restores::loseDisksInMidSale));
    }
    busy(all, BUSY_TIME);
    evening();
  }

  private Runnable atAnyTime(Runnable errand) {
    var delay = house.loop.between(Duration.ZERO, BUSY_TIME);
    return () -> {
      house.sleep(delay);
      errand.run();
    };
  }

  private void busy(List<Runnable> errands, Duration time) {
    house.circumstances.beginDay();
    house.setBusy(true);
    var faults = house.process.start(() -> house.faults.cause(time));
    house.together(errands);
    faults.join();
    house.setBusy(false);
  }

  private void evening() {
    house.story.tell("TIME", "evening");
    while (!house.cluster.isWhole()) {
      house.sleep(Duration.ofSeconds(1));
    }
    treasurers.decideDisputes();
    house.sleep(WORK_IN_AN_HOUR);
    for (int hours = 1; ; hours++) {
      house.loop.skip(EVENING_HOUR);
      house.sleep(WORK_IN_AN_HOUR);
      if (hours == 1) {
        reports.compareOwed();
      }
      var unfinished = unfinishedWork(hours == 1);
      if (unfinished.isEmpty()) {
        break;
      }
      Expect.that(
          hours < MAX_EVENING_HOURS, "the house does not come to rest: %s", unfinished.get());
      if (hours == MAX_EVENING_HOURS / 2 && house.cluster.provider().repeatsAFailedRefund()) {
        house.story.tell("TIME", "a day passes, until the provider has forgotten the refund's key");
        house.loop.skip(Duration.ofDays(1));
        house.sleep(WORK_IN_AN_HOUR);
      }
    }
    treasurers.noteDecidedDisputes();
    house.cluster.nodes().stream()
        .filter(node -> house.chance(70))
        .forEach(HouseNode::takeSnapshots);
    till.compare();
    var ledger = auditor.compare();
    if (ledger.stream().anyMatch(record -> record.getType().equals("set_off"))) {
      house.count(Reached.MONEY_IS_SET_OFF);
    }
    site.compare(ledger, bookkeepers.untilTomorrow());
    operators.compareWebhooks(ledger);
    balances.compare(true);
    renewals.compare();
    new CustomerLists(house, boxOffice).compare();
  }

  /** Staff do their part of it. */
  private Optional<String> unfinishedWork(boolean isFirstHour) {
    if (!orderBook.catchUp()) {
      return Optional.of("orders are undecided");
    }
    if (!site.recover()) {
      return Optional.of("sales of the site are undecided");
    }
    renewals.catchUp();
    auditor.listBookings();
    restores.settleLostPayments();
    if (isFirstHour) {
      settlers.settleSome(balances.compare(false));
    }
    site.refund();
    var refunds = house.cluster.provider().list("/v1/refunds");
    statements.recordTheRest();
    var settlements = treasurers.settle();
    if (clerks.payOut()) {
      return Optional.of("payouts are due");
    }
    if (!settlements.isEmpty()) {
      return Optional.of("settlements are pending: " + settlements);
    }
    if (!operators.isAllSent()) {
      return Optional.of("mails or webhooks wait");
    }
    var copy = restores.unfinishedCopy();
    if (copy.isPresent()) {
      return copy;
    }
    var report = auditor.reconcile();
    // Reconcile does not report one that is pending, or has failed since finance looked.
    if (refunds.stream().anyMatch(this::mayStillChange)
        || !refunds.equals(house.cluster.provider().list("/v1/refunds"))) {
      return Optional.of("a refund is under way at the provider");
    }
    return report.getPendingSagaCount()
                + report.getPendingSettlementCount()
                + report.getSiteRefundCount()
                + report.getDifferencesList().stream()
                    .filter(
                        found -> !auditor.isMistakeOfStaff(found.getName(), found.getDescription()))
                    .count()
            == 0
        ? Optional.empty()
        : Optional.of("reconcile says " + report);
  }

  /** A bank may return a refund in the seconds after it has succeeded. */
  private boolean mayStillChange(JsonNode refund) {
    return refund.path("status").asText().equals("pending")
        || house.loop.millis() - 1_000 * refund.path("created").asLong() < EVENING_HOUR.toMillis();
  }
}
