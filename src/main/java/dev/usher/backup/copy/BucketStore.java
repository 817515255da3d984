package dev.usher.backup.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.Request;
import com.github.davidmoten.aws.lw.client.ResponseInputStream;
import com.github.davidmoten.aws.lw.client.xml.XmlElement;
import com.github.davidmoten.aws.lw.client.xml.XmlParseException;
import com.google.common.base.Ascii;
import com.google.protobuf.ByteString;
import dev.usher.environment.Backoff;
import dev.usher.environment.Environment;
import dev.usher.error.FailureText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Objects in an S3-compatible bucket, which is addressed by its path.
 *
 * <p>Providers fail single requests as a matter of course, so each request gets a few attempts
 * within a second. A write then fails, since a payment may wait for it. A read, a list or a delete
 * goes on for minutes, since a restore needs thousands of them in a row. That patience begins with
 * the server's first answer, so that a wrong address fails soon.
 */
final class BucketStore implements ObjectStore {
  /** The bucket's lock forbids deleting or replacing the object. */
  static final class LockedException extends IOException {
    private static final long serialVersionUID = 1;

    LockedException(String message) {
      super(message);
    }
  }

  private record Answer(int status, ByteString content) {
    /** Whether the server is busy or broken, so that the same request may succeed later. */
    boolean isTransient() {
      return status >= 500 || status == 408 || status == 429;
    }
  }

  /** The least timeout of a request. A large request gets more time, by its size. */
  private static final Duration MIN_TIMEOUT = Duration.ofSeconds(15);

  private static final int MIN_BYTES_PER_SECOND = 20_000;
  private static final int READS_ON_ONE_LINE = 4;
  private static final Pattern SET_BY_TRANSPORT = Pattern.compile("(?i)host|content-length");
  private static final int NOT_FOUND = 404;
  private static final int MAX_LISTED = 1_000_000;
  private static final Pattern ERROR_TEXT = Pattern.compile("<(?:Code|Message)>([^<]+)");
  private static final int MAX_ERROR_LENGTH = 250;
  private static final Pattern LOCK = Pattern.compile("(?i)object ?lock|\\bworm\\b|retention");

  private static final Backoff PAUSES = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(20));
  private static final int QUICK_ATTEMPTS = 5;
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(CONNECT_TIMEOUT)
          .build();
  private final RecoverySheet sheet;
  private final Environment environment;
  private final Duration patience;
  private final Client s3;
  private final String host;
  private final String bucket;
  private final String prefix;
  private volatile boolean hasAnswered;

  BucketStore(RecoverySheet sheet, Environment environment) {
    this(sheet, environment, PATIENCE);
  }

  private BucketStore(RecoverySheet sheet, Environment environment, Duration patience) {
    this.sheet = sheet;
    this.environment = environment;
    this.patience = patience;
    var url = URI.create(sheet.target());
    var path = (url.getPath() + "/").split("/", 3);
    this.host = url.getRawAuthority();
    this.bucket = path[1];
    this.prefix = path[2];
    this.s3 =
        Client.s3()
            .region(sheet.region())
            .accessKey(sheet.accessKeyId())
            .secretKey(sheet.secretKey())
            .baseUrlFactory((service, region) -> url.getScheme() + "://" + host + "/")
            .httpClient(
                (to, method, headers, body, connectMs, readMs) -> send(to, method, headers, body))
            .retryMaxAttempts(1)
            .build();
  }

  /**
   * Returns a store on this bucket for a caller who is waiting. It gives reads, lists and deletes
   * only the few quick attempts that a write gets.
   */
  BucketStore hurried() {
    return new BucketStore(sheet, environment, Duration.ZERO);
  }

  /**
   * Sends one request through the JDK's client. The S3 library's own transport has no timeout for
   * writing, so a target that hangs would block it for good.
   */
  private ResponseInputStream send(
      URL url, String method, Map<String, String> headers, byte @Nullable [] body)
      throws IOException {
    var sent = body == null ? new byte[0] : body;
    var request =
        HttpRequest.newBuilder(URI.create(url.toString()))
            .method(method, HttpRequest.BodyPublishers.ofByteArray(sent))
            .timeout(timeout(sent.length));
    headers.entrySet().stream()
        .filter(header -> !SET_BY_TRANSPORT.matcher(header.getKey()).matches())
        .forEach(header -> request.header(header.getKey(), header.getValue()));
    try {
      var response = http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
      hasAnswered = true;
      try (var in = response.body()) {
        // The request's timeout ends with the head of the response.
        var reading = new FutureTask<>(() -> in.readNBytes(MAX_OBJECT_BYTES));
        environment.virtualThreads().execute(reading);
        long length =
            response.headers().firstValueAsLong("Content-Length").orElse(MAX_OBJECT_BYTES);
        var limit = timeout(Math.clamp(length * READS_ON_ONE_LINE, 0, MAX_OBJECT_BYTES));
        var content = new ByteArrayInputStream(reading.get(limit.toSeconds(), TimeUnit.SECONDS));
        return new ResponseInputStream(content, response.statusCode(), Map.of(), content);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("the answer broke off", e);
    }
  }

  private static Duration timeout(int bytes) {
    return MIN_TIMEOUT.plusSeconds(bytes / MIN_BYTES_PER_SECOND);
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    // A bucket with Object Lock takes no object without a checksum.
    var request =
        object(name)
            .method(HttpMethod.PUT)
            .header("Content-MD5", md5(content))
            .requestBody(content);
    try {
      contentOf(call(request, Duration.ZERO));
    } catch (LockedException locked) {
      // If the object exists, an earlier attempt has arrived although it seemed to fail. That is
      // success, since no name is ever written with two contents.
      if (find(object(name), Duration.ZERO).isEmpty()) {
        throw locked;
      }
    }
  }

  private static String md5(byte[] content) {
    try {
      return Base64.getEncoder().encodeToString(MessageDigest.getInstance("MD5").digest(content));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has MD5", e);
    }
  }

  @Override
  public Optional<byte[]> get(String name) throws IOException {
    return find(object(name), patience);
  }

  @Override
  public void delete(String name) throws IOException {
    find(object(name).method(HttpMethod.DELETE), patience);
  }

  @Override
  public List<String> list(String folder) throws IOException {
    var start = prefix + folder;
    var names = new LinkedHashSet<String>();
    var token = "";
    do {
      var page = listPage(start, token);
      Stream.concat(texts(page, "Contents", "Key"), texts(page, "CommonPrefixes", "Prefix"))
          .filter(name -> name.length() > start.length())
          .forEach(name -> names.add(name.substring(start.length()).replace("/", "")));
      token =
          page.childrenWithName("NextContinuationToken").stream()
              .map(next -> next.content())
              .findFirst()
              .orElse("");
      if (names.size() > MAX_LISTED) {
        throw new IOException(
            "the bucket has too many objects in '" + start + "'; use a folder of its own");
      }
    } while (!token.isEmpty());
    return List.copyOf(names);
  }

  private XmlElement listPage(String start, String token) throws IOException {
    var request =
        s3.path(bucket).query("list-type", "2").query("delimiter", "/").query("prefix", start);
    var page =
        call(token.isEmpty() ? request : request.query("continuation-token", token), patience);
    try {
      return XmlElement.parse(new String(contentOf(page), UTF_8));
    } catch (XmlParseException e) {
      throw new IOException(host + " does not answer as an S3 server does", e);
    }
  }

  private static Stream<String> texts(XmlElement page, String name, String child) {
    return page.childrenWithName(name).stream().map(element -> element.content(child));
  }

  private Request object(String name) {
    return s3.path((bucket + "/" + prefix + name).split("/", -1));
  }

  /** Returns the content of the answer; empty if the bucket or the object does not exist. */
  private Optional<byte[]> find(Request request, Duration limit) throws IOException {
    var answer = call(request, limit);
    return answer.status() == NOT_FOUND ? Optional.empty() : Optional.of(contentOf(answer));
  }

  /**
   * Returns the first answer that a repetition would not change, or else the last one.
   *
   * @param limit how long attempts go on after the quick ones
   */
  private Answer call(Request request, Duration limit) throws IOException {
    long startMs = environment.monotonicMillis();
    for (int attempt = 1; ; attempt++) {
      try (var response = request.responseInputStream()) {
        var answer = new Answer(response.statusCode(), ByteString.readFrom(response));
        if (!answer.isTransient() || isLast(attempt, startMs, limit)) {
          return answer;
        }
      } catch (RuntimeException e) {
        if (isLast(attempt, startMs, limit) || Thread.currentThread().isInterrupted()) {
          throw new IOException("cannot reach " + host + ": " + FailureText.describe(e), e);
        }
      }
      environment.sleep(environment.jitter(PAUSES.after(attempt)));
    }
  }

  private boolean isLast(int attempt, long startMs, Duration limit) {
    long elapsedMs = environment.monotonicMillis() - startMs;
    if (hasAnswered) {
      return attempt >= QUICK_ATTEMPTS && elapsedMs >= limit.toMillis();
    }
    return attempt >= QUICK_ATTEMPTS || (attempt > 1 && elapsedMs >= CONNECT_TIMEOUT.toMillis());
  }

  /**
   * Returns the content of a successful answer. Otherwise throws the provider's error, with advice
   * for the operator.
   */
  private byte[] contentOf(Answer answer) throws IOException {
    if (answer.status() / 100 == 2) {
      return answer.content().toByteArray();
    }
    var words = providersWords(answer.content());
    var refusal = (host + " answers " + answer.status() + " " + words).strip();
    if (answer.isTransient()) {
      throw new IOException(refusal);
    }
    if (answer.status() == NOT_FOUND) {
      throw new IOException(
          ("%s; it has no bucket %s. Create it first. If the address is https://BUCKET.HOST/FOLDER,"
                  + " write it as https://HOST/BUCKET/FOLDER")
              .formatted(refusal, bucket));
    }
    throw LOCK.matcher(words).find()
        ? new LockedException(refusal)
        : new IOException(refusal + "; check the access key, its rights and the region");
  }

  /** The code and the message of an error, as one short line that is safe in a terminal. */
  private static String providersWords(ByteString xml) {
    var words =
        ERROR_TEXT
            .matcher(xml.toStringUtf8())
            .results()
            .limit(2)
            .map(element -> element.group(1))
            .collect(Collectors.joining(": "))
            .replaceAll("&(apos|quot|#3[49]);", "'")
            .replaceAll("[^!-~]+", " ");
    return Ascii.truncate(words, MAX_ERROR_LENGTH, "…").replaceFirst("[. ]+$", "");
  }
}
