package dev.usher.grpc.policy;

import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Message;
import dev.usher.api.apikey.v1.ApiKeyService;
import dev.usher.api.auth.v1.AuthService;
import dev.usher.api.booking.v1.BookingService;
import dev.usher.api.catalog.v1.CatalogService;
import dev.usher.api.chatbot.v1.ChatbotService;
import dev.usher.api.cluster.v1.ClusterService;
import dev.usher.api.counter.v1.CounterService;
import dev.usher.api.customer.v1.CustomerService;
import dev.usher.api.exchange.v1.ExchangeService;
import dev.usher.api.gate.v1.GateService;
import dev.usher.api.health.v1.Health;
import dev.usher.api.house.v1.HouseService;
import dev.usher.api.imports.v1.ImportService;
import dev.usher.api.ledger.v1.LedgerService;
import dev.usher.api.mail.v1.MailService;
import dev.usher.api.newsletter.v1.NewsletterService;
import dev.usher.api.order.v1.CounterOrderService;
import dev.usher.api.order.v1.OrderService;
import dev.usher.api.order.v1.SeriesService;
import dev.usher.api.order.v1.VoucherService;
import dev.usher.api.payment.v1.PaymentService;
import dev.usher.api.policy.v1.Policy;
import dev.usher.api.policy.v1.PolicyProto;
import dev.usher.api.report.v1.ReportService;
import dev.usher.api.restore.v1.RestoreService;
import dev.usher.api.room.v1.RoomService;
import dev.usher.api.site.v1.SiteService;
import dev.usher.api.waitlist.v1.WaitlistService;
import dev.usher.api.webhook.v1.WebhookService;
import dev.usher.auth.Role;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.grpc.ServiceDescription;

/**
 * A method of the API with the policy that its {@code rpc} declares (policy.proto).
 *
 * @param name {@code package.Service/Method}
 * @param roles one of which a caller needs; empty if the method needs no session
 */
public record MethodPolicy(
    String name, MethodDescriptor method, Policy declared, Set<Role> roles, AuditRule audit) {
  /** All services of the API, in the order in which reflection lists them. */
  public static final List<ServiceDescription> SERVICES =
      List.of(
          AuthService.description,
          ApiKeyService.description,
          WebhookService.description,
          CatalogService.description,
          HouseService.description,
          BookingService.description,
          SiteService.description,
          CounterService.description,
          ExchangeService.description,
          OrderService.description,
          SeriesService.description,
          CounterOrderService.description,
          VoucherService.description,
          GateService.description,
          LedgerService.description,
          ReportService.description,
          PaymentService.description,
          RoomService.description,
          CustomerService.description,
          NewsletterService.description,
          ImportService.description,
          MailService.description,
          WaitlistService.description,
          ChatbotService.description,
          ClusterService.description,
          RestoreService.description,
          Health.description);

  public static final int DEFAULT_REQUEST_BYTES = 64 << 10;

  /** The health service's proto is gRPC's, so its policy is here. */
  private static final Policy HEALTH =
      Policy.newBuilder()
          .setSession(Policy.Session.SESSION_IGNORED)
          .setEffect(Policy.Effect.EFFECT_READ)
          .build();

  private static final Map<String, MethodPolicy> BY_NAME =
      SERVICES.stream()
          .flatMap(service -> service.descriptor().getServices().stream())
          .flatMap(service -> service.getMethods().stream())
          .map(method -> of(method, declaredBy(method)))
          .collect(Collectors.toUnmodifiableMap(MethodPolicy::name, Function.identity()));

  /** No two methods of a kind may share a request message. */
  private static final Map<Request, MethodPolicy> BY_REQUEST =
      BY_NAME.values().stream()
          .collect(
              Collectors.toUnmodifiableMap(
                  policy ->
                      new Request(
                          policy.method.getInputType().getFullName(),
                          policy.method.isServerStreaming()),
                  Function.identity(),
                  (one, other) -> {
                    throw new IllegalArgumentException(
                        one.name + " and " + other.name + " each need their own request message");
                  }));

  private record Request(String message, boolean isStream) {}

  private static Policy declaredBy(MethodDescriptor method) {
    return method.getService().getFullName().equals(Health.name)
        ? HEALTH
        : method.getOptions().getExtension(PolicyProto.policy);
  }

  /**
   * @throws IllegalArgumentException if the policy is incomplete
   */
  static MethodPolicy of(MethodDescriptor method, Policy declared) {
    var name = method.getService().getFullName() + "/" + method.getName();
    boolean hasSession = declared.getSession() != Policy.Session.SESSION_UNSPECIFIED;
    if (hasSession == (declared.getRolesCount() > 0)
        || declared.getEffect() == Policy.Effect.EFFECT_UNSPECIFIED) {
      throw new IllegalArgumentException(
          name + " needs a policy with an effect, and with either roles or a session");
    }
    if (!declared.getBookingLink().isEmpty()
        && method.getInputType().findFieldByName(declared.getBookingLink()) == null) {
      throw new IllegalArgumentException(name + " has no field " + declared.getBookingLink());
    }
    if (declared.getRolesList().contains(Role.READER.name())
        && declared.getEffect() != Policy.Effect.EFFECT_READ) {
      throw new IllegalArgumentException(name + " writes, so a READER must not call it");
    }
    var roles =
        declared.getSession() == Policy.Session.SESSION_REQUIRED
            ? Set.copyOf(EnumSet.allOf(Role.class))
            : declared.getRolesList().stream()
                .map(Role::valueOf)
                .collect(Collectors.toUnmodifiableSet());
    if (declared.getMaxRequestKib() << 10 > DEFAULT_REQUEST_BYTES
        && (roles.isEmpty() || roles.contains(Role.CUSTOMER))) {
      throw new IllegalArgumentException(name + " takes large requests, so it must be for staff");
    }
    return new MethodPolicy(name, method, declared, roles, AuditRule.of(method, declared, roles));
  }

  public boolean meetsAuditCondition(Message request) {
    var field = method.getInputType().findFieldByName(declared.getAuditIf());
    return field == null || request.getField(field).equals(true);
  }

  /** The paths that {@code event_field} names. */
  List<String> eventFields() {
    return declared.getEventField().isEmpty()
        ? List.of()
        : List.of(declared.getEventField().split(","));
  }

  /** The value of the request's field that {@code booking_link} names. */
  public String linkedName(Message request) {
    return (String)
        request.getField(method.getInputType().findFieldByName(declared.getBookingLink()));
  }

  /** Empty for an unknown method. */
  public static Optional<MethodPolicy> find(String name) {
    return Optional.ofNullable(BY_NAME.get(name));
  }

  /** Of the method that takes this request. */
  public static MethodPolicy ofRequest(Message request, boolean isStream) {
    var key = new Request(request.getDescriptorForType().getFullName(), isStream);
    return Optional.ofNullable(BY_REQUEST.get(key))
        .orElseThrow(() -> new IllegalArgumentException("no method for " + key));
  }

  public static Collection<MethodPolicy> all() {
    return BY_NAME.values();
  }

  /** The policy of a method, or the defaults for any other request. */
  public static Policy declaredFor(String name) {
    return find(name).map(MethodPolicy::declared).orElse(Policy.getDefaultInstance());
  }

  /** Size of the largest request of a method. */
  public static int maxRequestBytes(String name) {
    int kib = declaredFor(name).getMaxRequestKib();
    return kib == 0 ? DEFAULT_REQUEST_BYTES : kib << 10;
  }

  /** Whether this is a stream that needs no role. The other streams are few, such as a backup. */
  public boolean isPublicWatch() {
    return method.isServerStreaming() && roles.isEmpty();
  }
}
