package dev.usher.app.booking;

import static dev.usher.environment.Waiting.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.ListTicketKeysResponse;
import dev.usher.api.booking.v1.RotateTicketKeyRequest;
import dev.usher.api.booking.v1.TicketKey;
import dev.usher.auth.link.LinkSigners;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.proto.CreateTicketKey;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.ExtendTicketKeys;
import dev.usher.directory.proto.RotateTicketKey;
import dev.usher.document.PapersReader;
import dev.usher.environment.Environment;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.raft.Bytes;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.event.EventRows;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.ticket.QrCode;
import dev.usher.ticket.TicketCode;
import dev.usher.ticket.TicketSigner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Signs and verifies the codes of tickets. The cluster's keys are in the directory, and the first
 * one is created by the first call that needs it.
 */
public final class TicketCodeService {
  private static final String REQUEST_KEY = "ticket-key";

  private static final Duration MAX_DEADLINE_DELAY = Duration.ofDays(365);

  /**
   * The keys of the directory as they are used here.
   *
   * @param published of all keys, the one that signs first
   */
  private record Keys(
      AccountDirectoryView.TicketKeys source, TicketSigner signer, List<TicketKey> published) {
    static Keys of(AccountDirectoryView.TicketKeys source) {
      var signer = TicketSigner.of(source.signing().toArray());
      var published = new ArrayList<TicketKey>();
      published.add(publicKey(signer).build());
      for (var old : source.old()) {
        published.add(
            publicKey(TicketSigner.of(old.privateKey().toArray()))
                .setExpireTime(Timestamps.fromMillis(old.expireTimeMs()))
                .build());
      }
      return new Keys(source, signer, List.copyOf(published));
    }

    private static TicketKey.Builder publicKey(TicketSigner signer) {
      return TicketKey.newBuilder().setPublicKey(ByteString.copyFrom(signer.publicKey()));
    }

    TicketCode.Verification verify(String code) {
      return TicketCode.verify(
          code, published.stream().map(key -> key.getPublicKey().toByteArray()).toList());
    }
  }

  private final AccountDirectoryClient directory;
  private final SeatGroups seats;
  private final RandomGenerator random;

  /** Cached from the last read, to avoid deriving the public keys each time. */
  private volatile @Nullable Keys known;

  /**
   * @param random cryptographically strong
   */
  public TicketCodeService(
      AccountDirectoryClient directory, SeatGroups seats, RandomGenerator random) {
    this.directory = directory;
    this.seats = seats;
    this.random = random;
  }

  /** Adds the codes to a booking's tickets. Leaves them out if the key cannot be read in time. */
  public Booking sign(Booking booking, Duration timeout) {
    if (booking.getTicketsCount() == 0) {
      return booking;
    }
    Optional<Keys> keys;
    try {
      keys = keys(timeout);
    } catch (RuntimeException noLeader) {
      return booking;
    }
    return keys.map(k -> sign(booking, k.signer())).orElse(booking);
  }

  /**
   * Adds the codes as above, without a read of its own if the caller has the keys.
   *
   * @param read the keys that the caller has read during this call
   */
  public Booking sign(
      Booking booking, Optional<AccountDirectoryView.TicketKeys> read, Duration timeout) {
    return read.map(keys -> sign(booking, remember(keys).signer()))
        .orElseGet(() -> sign(booking, timeout));
  }

  private static Booking sign(Booking booking, TicketSigner signer) {
    if (booking.getTicketBlock() != Booking.TicketBlock.TICKET_BLOCK_UNSPECIFIED) {
      return booking;
    }
    var signed = booking.toBuilder();
    for (var ticket : signed.getTicketsBuilderList()) {
      // Only staff see the holder.
      if (ticket.getTransferred() && ticket.getHolder().isEmpty()) {
        continue;
      }
      var ids =
          ResourceNames.match(ticket.getName(), "events", "bookings", "tickets").orElseThrow();
      ticket.setCode(
          new TicketCode(ids.get(0), ids.get(1), ids.get(2), ticket.getIssue()).sign(signer));
    }
    return signed.build();
  }

  /** For callers that must not wait. */
  public PapersReader.CodeSigner signerOn(Environment environment) {
    return (booking, timeout) ->
        CompletableFuture.supplyAsync(() -> codes(booking, timeout), environment.virtualThreads());
  }

  /**
   * The codes that admit, by seat id, whoever holds them. Fails if the key cannot be read in time.
   */
  private Map<String, String> codes(BookingRecord record, Duration timeout) {
    var booking =
        BookingProtoMapper.booking(record)
            .map(found -> HolderViews.forStaff(found, record))
            .orElse(Booking.getDefaultInstance());
    var keys = keys(timeout);
    var signed = sign(booking, keys.orElseThrow().signer());
    var codes = new HashMap<String, String>();
    for (var ticket : signed.getTicketsList()) {
      if (!ticket.getCode().isEmpty()) {
        var ids = ResourceNames.match(ticket.getName(), "events", "bookings", "tickets");
        codes.put(ids.orElseThrow().getLast(), ticket.getCode());
      }
    }
    return codes;
  }

  /** Empty unless the text is the code of a ticket that a key of this cluster has signed. */
  public Optional<TicketCode> findGenuine(String text, Duration timeout) {
    var keys = keys(timeout);
    return keys.isPresent() && keys.get().verify(text) instanceof TicketCode.Genuine genuine
        ? Optional.of(genuine.ticket())
        : Optional.empty();
  }

  static Booking withQrCodes(Booking booking) {
    var drawn = booking.toBuilder();
    for (var ticket : drawn.getTicketsBuilderList()) {
      if (!ticket.getCode().isEmpty()) {
        ticket.setQrCodeSvg(QrCode.svg(ticket.getCode()));
      }
    }
    return drawn.build();
  }

  public ListTicketKeysResponse list(Duration timeout) {
    return response(keys(timeout));
  }

  private static ListTicketKeysResponse response(Optional<Keys> keys) {
    var response = ListTicketKeysResponse.newBuilder();
    keys.ifPresent(found -> response.addAllTicketKeys(found.published()));
    return response.build();
  }

  /**
   * Replaces the signing key. Codes signed with the old key stay valid as long as an existing event
   * can be moved. Revoking ends them now, and replaces the secret of links too, since both leak
   * together.
   */
  ListTicketKeysResponse rotate(RotateTicketKeyRequest in, CallContext call) {
    call.checkWithRequestId();
    long expireMs = in.getRevokeOldKeys() ? 0 : lastEventEndMs(call.timeout());
    call.propose(
        call.requestKey(),
        Bytes.wrap(new byte[] {(byte) (in.getRevokeOldKeys() ? 1 : 0)}),
        DirectoryCommand.newBuilder()
            .setRotateTicketKey(
                RotateTicketKey.newBuilder()
                    .setPrivateKey(newKey())
                    .setOldKeyExpireTimeMillis(expireMs)
                    .setLinkSecret(
                        in.getRevokeOldKeys() ? LinkSigners.newSecret(random) : ByteString.EMPTY))
            .build());
    if (expireMs != 0) {
      // An event may have moved while the key was being replaced.
      long endMs = ApiErrors.readBack(() -> lastEventEndMs(call.timeout()));
      if (endMs > expireMs) {
        ApiErrors.followUp(() -> keepOldKeysUntil(endMs, call));
      }
    }
    return response(ApiErrors.readBack(() -> newestKeys(call.timeout())));
  }

  /** Keeps codes that were signed with replaced keys valid for this event. */
  public void keepOldKeysFor(SeatGroupView.Event event, CallContext call) {
    keepOldKeysUntil(lastMoveMs(event), call);
  }

  /** An event can be moved until it is archived. A far deadline must not keep a key for ever. */
  private static long lastMoveMs(SeatGroupView.Event event) {
    long limitMs = event.startTimeMs() + MAX_DEADLINE_DELAY.toMillis();
    return Math.min(EventRows.lastDeadlineMs(event.row()), limitMs)
        + SeatLimits.ARCHIVE_DELAY.toMillis();
  }

  private void keepOldKeysUntil(long endMs, CallContext call) {
    var keys = call.readDirectory(AccountDirectoryView::ticketKeys);
    var old = keys.map(AccountDirectoryView.TicketKeys::old).orElse(List.of());
    if (old.stream().allMatch(key -> key.expireTimeMs() >= endMs)) {
      return;
    }
    var extend = ExtendTicketKeys.newBuilder().setExpireTimeMillis(endMs);
    call.propose(
        REQUEST_KEY + "/" + random.nextLong(),
        Bytes.EMPTY,
        DirectoryCommand.newBuilder().setExtendTicketKeys(extend).build());
  }

  /** 0 if there are no events, and therefore no tickets. */
  private long lastEventEndMs(Duration timeout) {
    var latest =
        await(
            seats.readAll(
                view ->
                    view.events().stream()
                        .map(TicketCodeService::lastMoveMs)
                        .max(Comparator.naturalOrder())
                        .stream()
                        .toList(),
                Comparator.<Long>reverseOrder(),
                timeout));
    return latest.isEmpty() ? 0L : latest.getFirst();
  }

  /**
   * Verifies a code of this cluster, or looks the barcode of an imported ticket up.
   *
   * @param eventId decides among the events of a season ticket; may be empty
   */
  public TicketCode.Verification verify(String code, String eventId, Duration timeout) {
    var signed = verifySignature(code, timeout);
    if (signed instanceof TicketCode.Genuine) {
      return signed;
    }
    var old = new OldCodeLookup(seats).find(code, eventId, timeout);
    return old.isPresent() ? new TicketCode.Genuine(old.get()) : signed;
  }

  private TicketCode.Verification verifySignature(String code, Duration timeout) {
    var verification = verify(code, keys(timeout));
    // Its key may not have arrived at this node yet.
    return verification instanceof TicketCode.Forged
        ? verify(code, newestKeys(timeout))
        : verification;
  }

  /** The ticket whose code is redeemed; fails if the code is not genuine. */
  TicketCode read(String code, String eventId, Duration timeout) {
    var verification = verify(code, eventId, timeout);
    return switch (verification) {
      case TicketCode.Genuine(var ticket) -> ticket;
      case TicketCode.Forged forged ->
          throw ApiErrors.of(
              ErrorReason.TICKET_FORGED,
              "This code was not issued here, or was revoked: its signature is wrong.",
              Map.of());
      case TicketCode.Unreadable unreadable ->
          throw ApiErrors.invalidField(
              ErrorReason.FIELD_INVALID, "code", "is not a complete ticket code; scan it again");
    };
  }

  private static TicketCode.Verification verify(String code, Optional<Keys> keys) {
    return keys.map(found -> found.verify(code))
        .orElseGet(() -> TicketCode.verify(code, List.of()));
  }

  /** The keys in this node's replica. Creates the first key if there is none. */
  private Optional<Keys> keys(Duration timeout) {
    var found = await(directory.replica().readStale(AccountDirectoryView::ticketKeys));
    return found.isPresent() ? found.map(this::remember) : create(timeout);
  }

  private Optional<Keys> create(Duration timeout) {
    var outcome =
        await(
            directory.propose(
                REQUEST_KEY,
                Bytes.EMPTY,
                DirectoryCommand.newBuilder()
                    .setCreateTicketKey(CreateTicketKey.newBuilder().setPrivateKey(newKey()))
                    .build(),
                timeout));
    ApiErrors.requireApplied(outcome, directory.replica().leader());
    // Another node may have created it first.
    return newestKeys(timeout);
  }

  private Optional<Keys> newestKeys(Duration timeout) {
    return await(directory.read(AccountDirectoryView::ticketKeys, timeout)).map(this::remember);
  }

  private ByteString newKey() {
    return ByteString.copyFrom(TicketSigner.generate(random).privateKey());
  }

  private Keys remember(AccountDirectoryView.TicketKeys source) {
    var keys = known;
    if (keys == null || !keys.source().equals(source)) {
      keys = Keys.of(source);
      known = keys;
    }
    return keys;
  }
}
