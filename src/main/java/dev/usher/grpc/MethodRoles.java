package dev.usher.grpc;

import static dev.usher.auth.Role.AUDITOR;
import static dev.usher.auth.Role.BOX_OFFICE;
import static dev.usher.auth.Role.CUSTOMER;
import static dev.usher.auth.Role.FINANCE;
import static dev.usher.auth.Role.GATE;
import static dev.usher.auth.Role.OPERATOR;
import static dev.usher.auth.Role.ORGANIZER;

import dev.usher.api.auth.v1.AuthService;
import dev.usher.api.booking.v1.BookingService;
import dev.usher.api.catalog.v1.CatalogService;
import dev.usher.api.chatbot.v1.ChatbotService;
import dev.usher.api.cluster.v1.ClusterService;
import dev.usher.api.health.v1.Health;
import dev.usher.api.payment.v1.PaymentService;
import dev.usher.auth.Role;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Which roles may call which methods. A method that is not listed is rejected before it reaches its
 * service. The only exception is Pekko's server reflection.
 */
final class MethodRoles {
  /** The access rule of a method: allowed callers, and how the session is checked. */
  sealed interface Access {
    /** Everybody. A session is ignored. */
    record Public() implements Access {}

    /**
     * Everybody, but some roles may do more. A session, if sent, must be valid.
     *
     * @param linearizable false: checked against this node's replica, which may lag
     */
    record OptionalSession(boolean linearizable) implements Access {}

    /**
     * Callers with one of the roles. The session is checked linearizably, and nowhere else: a
     * session deleted on any node is rejected immediately.
     */
    record RequiresRole(Set<Role> roles) implements Access {
      public RequiresRole {
        roles = Set.copyOf(roles);
      }
    }

    static Access requireAnyOf(Role first, Role... more) {
      return new RequiresRole(EnumSet.of(first, more));
    }

    static Access anyRole() {
      return new RequiresRole(EnumSet.allOf(Role.class));
    }
  }

  private static final Access PUBLIC = new Access.Public();

  /** Organizers see drafts. */
  private static final Access OPTIONAL_SESSION = new Access.OptionalSession(false);

  private static final Map<String, Access> ACCESS_BY_METHOD =
      Map.ofEntries(
          Map.entry(AuthService.name + "/CreateUser", new Access.OptionalSession(true)),
          Map.entry(AuthService.name + "/GetUser", Access.anyRole()),
          Map.entry(AuthService.name + "/ListUsers", Access.requireAnyOf(OPERATOR, AUDITOR)),
          Map.entry(AuthService.name + "/UpdateUser", Access.requireAnyOf(OPERATOR)),
          Map.entry(AuthService.name + "/EraseUser", Access.anyRole()),
          // The caller's session, if any, stays valid.
          Map.entry(AuthService.name + "/ChangePassword", new Access.OptionalSession(true)),
          Map.entry(AuthService.name + "/ResetPassword", Access.requireAnyOf(OPERATOR)),
          Map.entry(AuthService.name + "/CreateTotpSecret", Access.anyRole()),
          Map.entry(AuthService.name + "/EnableTotp", Access.anyRole()),
          Map.entry(AuthService.name + "/DisableTotp", Access.anyRole()),
          Map.entry(AuthService.name + "/CreateSession", PUBLIC),
          Map.entry(AuthService.name + "/ListSessions", Access.anyRole()),
          Map.entry(AuthService.name + "/DeleteSession", Access.anyRole()),
          Map.entry(CatalogService.name + "/CreateVenue", Access.requireAnyOf(ORGANIZER)),
          Map.entry(CatalogService.name + "/GetVenue", PUBLIC),
          Map.entry(CatalogService.name + "/ListVenues", PUBLIC),
          Map.entry(CatalogService.name + "/GetSeatingPlan", PUBLIC),
          Map.entry(CatalogService.name + "/CreateEvent", Access.requireAnyOf(ORGANIZER)),
          Map.entry(CatalogService.name + "/GetEvent", OPTIONAL_SESSION),
          Map.entry(CatalogService.name + "/ListEvents", OPTIONAL_SESSION),
          Map.entry(CatalogService.name + "/PublishEvent", Access.requireAnyOf(ORGANIZER)),
          Map.entry(BookingService.name + "/ListSeats", OPTIONAL_SESSION),
          Map.entry(BookingService.name + "/WatchSeats", OPTIONAL_SESSION),
          Map.entry(BookingService.name + "/CreateHold", Access.requireAnyOf(CUSTOMER)),
          Map.entry(BookingService.name + "/GetHold", Access.requireAnyOf(CUSTOMER)),
          Map.entry(BookingService.name + "/ListHolds", Access.requireAnyOf(CUSTOMER)),
          Map.entry(BookingService.name + "/ExtendHold", Access.requireAnyOf(CUSTOMER)),
          Map.entry(BookingService.name + "/DeleteHold", Access.requireAnyOf(CUSTOMER)),
          Map.entry(BookingService.name + "/CreateBooking", Access.requireAnyOf(CUSTOMER)),
          Map.entry(
              BookingService.name + "/GetBooking",
              Access.requireAnyOf(CUSTOMER, BOX_OFFICE, FINANCE)),
          Map.entry(BookingService.name + "/ListBookings", Access.requireAnyOf(CUSTOMER)),
          Map.entry(
              BookingService.name + "/CancelBooking",
              Access.requireAnyOf(CUSTOMER, BOX_OFFICE, FINANCE)),
          Map.entry(BookingService.name + "/RedeemTicket", Access.requireAnyOf(GATE, BOX_OFFICE)),
          Map.entry(BookingService.name + "/ListTicketKeys", PUBLIC),
          Map.entry(BookingService.name + "/RotateTicketKey", Access.requireAnyOf(OPERATOR)),
          Map.entry(
              PaymentService.name + "/CreatePaymentMethod",
              Access.requireAnyOf(CUSTOMER, FINANCE, OPERATOR)),
          Map.entry(
              PaymentService.name + "/ListPaymentMethods",
              Access.requireAnyOf(CUSTOMER, FINANCE, OPERATOR)),
          Map.entry(
              PaymentService.name + "/DeletePaymentMethod",
              Access.requireAnyOf(CUSTOMER, FINANCE, OPERATOR)),
          Map.entry(PaymentService.name + "/CreatePayment", Access.requireAnyOf(FINANCE, OPERATOR)),
          Map.entry(PaymentService.name + "/GetPayment", Access.requireAnyOf(CUSTOMER, FINANCE)),
          Map.entry(PaymentService.name + "/ListPayments", Access.requireAnyOf(CUSTOMER, FINANCE)),
          Map.entry(
              PaymentService.name + "/CapturePayment", Access.requireAnyOf(FINANCE, OPERATOR)),
          Map.entry(PaymentService.name + "/CancelPayment", Access.requireAnyOf(FINANCE, OPERATOR)),
          Map.entry(PaymentService.name + "/CreateRefund", Access.requireAnyOf(FINANCE, OPERATOR)),
          Map.entry(
              PaymentService.name + "/ReconcilePayments", Access.requireAnyOf(FINANCE, OPERATOR)),
          Map.entry(
              PaymentService.name + "/ListPendingSettlements",
              Access.requireAnyOf(FINANCE, OPERATOR)),
          Map.entry(PaymentService.name + "/WriteOffSettlement", Access.requireAnyOf(FINANCE)),
          Map.entry(ChatbotService.name + "/SendMessage", Access.requireAnyOf(CUSTOMER)),
          Map.entry(ChatbotService.name + "/ListIntents", PUBLIC),
          Map.entry(ChatbotService.name + "/ResetConversation", Access.requireAnyOf(CUSTOMER)),
          Map.entry(
              ClusterService.name + "/GetClusterStatus", Access.requireAnyOf(OPERATOR, AUDITOR)),
          Map.entry(ClusterService.name + "/ExportSnapshot", Access.requireAnyOf(OPERATOR)),
          Map.entry(ClusterService.name + "/VerifyConsistency", Access.requireAnyOf(OPERATOR)),
          Map.entry(ClusterService.name + "/WatchCluster", Access.requireAnyOf(OPERATOR, AUDITOR)),
          Map.entry(ClusterService.name + "/GetMetrics", Access.requireAnyOf(OPERATOR, AUDITOR)),
          Map.entry(ClusterService.name + "/TransferLeadership", Access.requireAnyOf(OPERATOR)),
          Map.entry(ClusterService.name + "/AddMember", Access.requireAnyOf(OPERATOR)),
          Map.entry(ClusterService.name + "/PromoteMember", Access.requireAnyOf(OPERATOR)),
          Map.entry(ClusterService.name + "/RemoveMember", Access.requireAnyOf(OPERATOR)),
          Map.entry(ClusterService.name + "/DrainMember", Access.requireAnyOf(OPERATOR)),
          Map.entry(ClusterService.name + "/UndrainMember", Access.requireAnyOf(OPERATOR)),
          Map.entry(Health.name + "/Check", PUBLIC),
          Map.entry(Health.name + "/Watch", PUBLIC));

  private MethodRoles() {}

  /**
   * Empty for an unknown method.
   *
   * @param method full name, {@code package.Service/Method}
   */
  static Optional<Access> of(String method) {
    return Optional.ofNullable(ACCESS_BY_METHOD.get(method));
  }

  static Set<String> methods() {
    return ACCESS_BY_METHOD.keySet();
  }
}
