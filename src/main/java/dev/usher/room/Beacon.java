package dev.usher.room;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.usher.directory.draw.Lots;
import dev.usher.directory.proto.RoomTerms;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * A relay of the public beacon drand, by version 1 of its HTTP API. The BLS signature of a round is
 * not verified: anybody can compare the round at another relay. Calls block.
 *
 * @param chain a relay's address of one chain, to which {@code /info} can be added
 * @param delay from the close of a room to its round, at least
 */
public record Beacon(URI chain, Duration delay) {
  private static final int TIMEOUT_MS = 3_000;
  private static final int MAX_RESPONSE_BYTES = 16 << 10;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Adds the first round that is due at least {@link #delay} after the close. */
  RoomTerms withRound(RoomTerms terms) throws IOException {
    var info = get("/info");
    long periodMs = 1000L * info.path("period").asInt();
    long genesisMs = 1000 * info.path("genesis_time").asLong();
    long sinceGenesisMs = terms.getCloseTimeMillis() + delay.toMillis() - genesisMs;
    if (periodMs <= 0 || genesisMs <= 0 || !info.path("hash").asText().matches("[0-9a-f]{64}")) {
      throw new IOException(chain + "/info does not describe a chain of drand");
    }
    // Round 1 is due at the genesis time.
    long periods = Math.max(0, Math.ceilDiv(sinceGenesisMs, periodMs));
    return terms.toBuilder()
        .setChainHash(info.path("hash").asText())
        .setRound(periods + 1)
        .setRoundTimeMillis(genesisMs + periods * periodMs)
        .build();
  }

  /** Of the announced round, and never of another round or chain. */
  ByteString randomness(RoomTerms terms) throws IOException {
    if (!get("/info").path("hash").asText().equals(terms.getChainHash())) {
      throw new IOException(chain + " is not the announced chain " + terms.getChainHash());
    }
    var round = get("/public/" + terms.getRound());
    var randomness = Lots.sha256(hex(round, "signature"));
    if (round.path("round").asLong() != terms.getRound()
        || !Arrays.equals(randomness, hex(round, "randomness"))) {
      throw new IOException(chain + " did not answer with round " + terms.getRound());
    }
    return ByteString.copyFrom(randomness);
  }

  private byte[] hex(JsonNode round, String field) throws IOException {
    try {
      return HexFormat.of().parseHex(round.path(field).asText());
    } catch (IllegalArgumentException e) {
      throw new IOException(chain + " sent a " + field + " that is not hexadecimal", e);
    }
  }

  private JsonNode get(String path) throws IOException {
    var connection = (HttpURLConnection) URI.create(chain + path).toURL().openConnection();
    try {
      connection.setConnectTimeout(TIMEOUT_MS);
      connection.setReadTimeout(TIMEOUT_MS);
      connection.setInstanceFollowRedirects(false);
      if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
        throw new IOException(chain + path + " answered " + connection.getResponseCode());
      }
      return JSON.readTree(connection.getInputStream().readNBytes(MAX_RESPONSE_BYTES));
    } finally {
      connection.disconnect();
    }
  }
}
