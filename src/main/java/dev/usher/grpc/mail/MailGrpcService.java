package dev.usher.grpc.mail;

import com.google.protobuf.util.Timestamps;
import dev.usher.api.mail.v1.GetMailStatusRequest;
import dev.usher.api.mail.v1.GroupMailStatus;
import dev.usher.api.mail.v1.MailServicePowerApi;
import dev.usher.api.mail.v1.MailStatus;
import dev.usher.api.mail.v1.MessageHoldersRequest;
import dev.usher.api.mail.v1.MessageHoldersResponse;
import dev.usher.api.mail.v1.ReleaseQuarantinedMailRequest;
import dev.usher.api.mail.v1.ResendFailedMailRequest;
import dev.usher.api.mail.v1.ResendTicketsRequest;
import dev.usher.api.mail.v1.ResendTicketsResponse;
import dev.usher.api.mail.v1.SendTestMailRequest;
import dev.usher.api.mail.v1.SendTestMailResponse;
import dev.usher.api.mail.v1.SkipMailBacklogRequest;
import dev.usher.api.mail.v1.UndeliveredMail;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.environment.Environment;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.mail.AccountMails;
import dev.usher.mail.outbox.MailProgress;
import dev.usher.mail.transport.MailTransport;
import dev.usher.raft.NodeId;
import dev.usher.replica.ClusterFeature;
import dev.usher.replica.Replica;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.FailedMail;
import dev.usher.seats.proto.MailCommand;
import dev.usher.seats.proto.MailCursor;
import dev.usher.seats.proto.MailJob;
import dev.usher.seats.proto.ReleaseMail;
import dev.usher.seats.proto.RetryFailedMail;
import dev.usher.seats.proto.SkipMail;
import dev.usher.text.EmailAddresses;
import dev.usher.text.InvalidTextException;
import dev.usher.ticket.BookingNumber;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.pekko.grpc.javadsl.Metadata;

/** MailService: the operator's calls are here, those of the box office in {@link HolderMails}. */
public final class MailGrpcService implements MailServicePowerApi {
  private static final int MAX_FAILURES = 100;

  /**
   * This node's part in mail.
   *
   * @param destination these two as in {@code MailStatus}
   */
  public record LocalMail(String node, String destination, Supplier<String> problem) {}

  private final CallAuthorizer authorizer;
  private final SeatGroups seats;
  private final AccountMails atOnce;
  private final LocalMail local;
  private final RequestIds requestIds;
  private final HolderMails holders;
  private final Environment environment;

  public MailGrpcService(
      CallAuthorizer authorizer,
      SeatGroups seats,
      AccountDirectoryClient directory,
      AccountMails atOnce,
      LocalMail local,
      RequestIds requestIds,
      Environment environment) {
    this.environment = environment;
    this.authorizer = authorizer;
    this.seats = seats;
    this.atOnce = atOnce;
    this.local = local;
    this.requestIds = requestIds;
    this.holders = new HolderMails(seats, directory, requestIds);
  }

  @Override
  public CompletionStage<ResendTicketsResponse> resendTickets(
      ResendTicketsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> whileOn(() -> holders.resend(in, call)));
  }

  @Override
  public CompletionStage<MessageHoldersResponse> messageHolders(
      MessageHoldersRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> whileOn(() -> holders.message(in, call)));
  }

  @Override
  public CompletionStage<SendTestMailResponse> sendTestMail(
      SendTestMailRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> whileOn(() -> test(in, call)));
  }

  @Override
  public CompletionStage<MailStatus> getMailStatus(GetMailStatusRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, this::status);
  }

  @Override
  public CompletionStage<MailStatus> releaseQuarantinedMail(
      ReleaseQuarantinedMailRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> release(in, call));
  }

  @Override
  public CompletionStage<MailStatus> skipMailBacklog(SkipMailBacklogRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> skip(in, call));
  }

  @Override
  public CompletionStage<MailStatus> resendFailedMail(
      ResendFailedMailRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> whileOn(() -> resendFailed(in, call)));
  }

  private <T> CompletionStage<T> whileOn(Supplier<CompletionStage<T>> call) {
    if (!atOnce.isOn()) {
      throw ApiErrors.of(
          ErrorReason.MAIL_UNAVAILABLE,
          "Mail is off on " + local.node() + "; an operator sets it up with usher.mail.");
    }
    return call.get();
  }

  private CompletionStage<SendTestMailResponse> test(SendTestMailRequest in, CallContext call) {
    String address;
    try {
      address = EmailAddresses.read(in.getEmail());
    } catch (InvalidTextException e) {
      throw ApiErrors.invalidField(
          ErrorReason.EMAIL_MALFORMED, "email", String.valueOf(e.getMessage()));
    }
    var sent =
        atOnce
            .test(new AccountMails.Addressee(address, ""))
            .thenApply(
                delivery ->
                    delivery.verdict() == MailTransport.Verdict.ACCEPTED
                        ? ""
                        : "the mail server answered " + delivery.status());
    return environment
        .orTimeout(sent, call.timeout())
        .exceptionally(
            failure ->
                failure instanceof TimeoutException || failure.getCause() == null
                    ? "the mail server has not answered in time; check its host, port and tls"
                    : String.valueOf(failure.getCause().getMessage()))
        .thenApply(
            problem ->
                SendTestMailResponse.newBuilder()
                    .setProblem(problem)
                    .setNode(local.node())
                    .setDestination(local.destination())
                    .build());
  }

  private void requireVersion6() {
    ApiErrors.requireSupported(ClusterFeature.MAIL_QUARANTINE.isOn(seats.all()));
  }

  private CompletionStage<MailStatus> resendFailed(ResendFailedMailRequest in, CallContext call) {
    requireVersion6();
    var retry =
        MailCommand.newBuilder().setRetryFailed(RetryFailedMail.getDefaultInstance()).build();
    return inAllGroups("ResendFailedMail", in.getRequestId(), retry, call);
  }

  private CompletionStage<MailStatus> release(ReleaseQuarantinedMailRequest in, CallContext call) {
    requireVersion6();
    var release = MailCommand.newBuilder().setRelease(ReleaseMail.getDefaultInstance()).build();
    return inAllGroups("ReleaseQuarantinedMail", in.getRequestId(), release, call);
  }

  private CompletionStage<MailStatus> skip(SkipMailBacklogRequest in, CallContext call) {
    var skip = MailCommand.newBuilder().setSkip(SkipMail.getDefaultInstance()).build();
    return inAllGroups("SkipMailBacklog", in.getRequestId(), skip, call);
  }

  private CompletionStage<MailStatus> inAllGroups(
      String method, String givenRequestId, MailCommand command, CallContext call) {
    var violations = new Violations();
    var requestId = requestIds.orRandom(givenRequestId, violations);
    violations.check();
    var applied =
        seats.all().stream()
            .map(group -> holders.propose(group, method, requestId, command, call))
            .map(CompletionStage::toCompletableFuture)
            .toArray(CompletableFuture[]::new);
    return CompletableFuture.allOf(applied).thenCompose(done -> ApiErrors.readBack(status(call)));
  }

  private CompletionStage<MailStatus> status(CallContext call) {
    CompletionStage<MailStatus.Builder> status =
        seats
            .readAll(
                view -> view.mail().failures(MAX_FAILURES),
                Comparator.comparingLong(FailedMail::getTimeMillis).reversed(),
                call.timeout())
            .thenApply(
                failures ->
                    MailStatus.newBuilder()
                        .setNode(local.node())
                        .setDestination(local.destination())
                        .setProblem(local.problem().get())
                        .addAllFailures(
                            failures.stream()
                                .limit(MAX_FAILURES)
                                .map(MailGrpcService::failure)
                                .toList()));
    for (var group : seats.all()) {
      status =
          status.thenCombine(
              group.read(MailProgress::of, call.timeout()),
              (all, progress) -> all.addGroups(status(group, progress)));
    }
    return status.thenApply(MailStatus.Builder::build);
  }

  private static UndeliveredMail failure(FailedMail mail) {
    var job = mail.getJob();
    var failure = UndeliveredMail.newBuilder();
    if (job.getForWish()) {
      failure.setBooking(ResourceNames.wish(job.getEventId(), job.getBookingId()));
    } else if (job.getKind() == MailJob.Kind.KIND_OFFER) {
      failure.setBooking(ResourceNames.hold(job.getEventId(), job.getBookingId()));
    } else {
      failure
          .setBooking(ResourceNames.booking(job.getEventId(), job.getBookingId()))
          .setBookingNumber(BookingNumber.of(job.getEventId(), job.getBookingId()));
    }
    return failure
        .setStatus(mail.getStatus())
        .setFailTime(Timestamps.fromMillis(mail.getTimeMillis()))
        .build();
  }

  private static GroupMailStatus status(Replica<SeatGroupView> group, MailProgress progress) {
    var cursor = progress.cursor().orElse(MailCursor.getDefaultInstance());
    var status =
        GroupMailStatus.newBuilder()
            .setGroup(group.group().toString())
            .setLeader(group.leader().map(NodeId::value).orElse(""))
            .setStarted(progress.cursor().isPresent())
            .setBacklogCount(progress.backlog())
            .setNoticeCount(progress.walks())
            .setWaitingCount(progress.waiting())
            .setQuarantinedCount(progress.quarantined())
            .setAcceptedCount(cursor.getAcceptedCount())
            .setFailedCount(cursor.getFailedCount())
            .setNoRecipientCount(cursor.getNoRecipientCount());
    progress.backlogSinceMs().ifPresent(ms -> status.setBacklogTime(Timestamps.fromMillis(ms)));
    return status.build();
  }
}
