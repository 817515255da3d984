package dev.usher.auth.link;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.directory.proto.ConsentTick;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;

/**
 * The newsletter's links, as path and fragment. The one that confirms carries the tick, so nothing
 * is stored for an address that nobody reads. The one that withdraws never expires.
 */
public record ConsentTokens(LinkSigner signer) {
  public static final Duration CONFIRMATION_LIFETIME = Duration.ofDays(7);

  private static final String CONFIRM = "confirm consent";
  private static final String WITHDRAW = "withdraw consent";

  public String confirmationLink(ConsentTick tick) {
    var content = Base64.getUrlEncoder().withoutPadding().encodeToString(tick.toByteArray());
    return "/newsletter/confirm#" + sign(CONFIRM, content);
  }

  public String withdrawalLink(String emailSha256) {
    return "/newsletter/withdraw#" + sign(WITHDRAW, emailSha256);
  }

  /** Empty unless the token is genuine and has not expired. */
  public Optional<ConsentTick> checkConfirmation(String token, long nowMs) {
    return check(CONFIRM, token)
        .map(ConsentTokens::parse)
        .filter(tick -> nowMs < tick.getTimeMillis() + CONFIRMATION_LIFETIME.toMillis());
  }

  /** The hash of the address, if the token is genuine. */
  public Optional<String> checkWithdrawal(String token) {
    return check(WITHDRAW, token);
  }

  private String sign(String purpose, String content) {
    return content + "." + signer.mac(purpose, content);
  }

  private Optional<String> check(String purpose, String token) {
    return Optional.of(token.split("\\.", 2)[0])
        .filter(content -> LinkSigner.isEqual(token, sign(purpose, content)));
  }

  private static ConsentTick parse(String content) {
    try {
      return ConsentTick.parseFrom(Base64.getUrlDecoder().decode(content));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a signed tick is unreadable", e);
    }
  }
}
