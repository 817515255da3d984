package dev.usher.backup.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.Request;
import com.github.davidmoten.aws.lw.client.ResponseInputStream;
import com.github.davidmoten.aws.lw.client.xml.XmlElement;
import com.github.davidmoten.aws.lw.client.xml.XmlParseException;
import dev.usher.environment.Environment;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Objects in an S3-compatible bucket, which is addressed by its path. */
final class BucketStore implements ObjectStore {
  /** A request may take this long, and longer by its size. */
  private static final Duration MIN_TIMEOUT = Duration.ofSeconds(15);

  private static final int MIN_BYTES_PER_SECOND = 20_000;
  private static final Pattern SET_BY_TRANSPORT = Pattern.compile("(?i)host|content-length");
  private static final int NOT_FOUND = 404;
  private static final int MAX_LISTED = 1_000_000;
  private static final Pattern ERROR_CODE = Pattern.compile("<Code>(\\w{1,60})</Code>");

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Client s3;
  private final String host;
  private final String bucket;
  private final String prefix;

  BucketStore(RecoverySheet sheet) {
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
            .retryMaxAttempts(2)
            .build();
  }

  /**
   * The library's own transport has no timeout for writing, so a target that hangs would block it
   * for good.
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
      try (var in = response.body()) {
        // The request's timeout ends with the head of the response.
        var reading = new FutureTask<>(() -> in.readNBytes(MAX_OBJECT_BYTES));
        Environment.system().virtualThreads().execute(reading);
        var content =
            new ByteArrayInputStream(
                reading.get(timeout(MAX_OBJECT_BYTES).toSeconds(), TimeUnit.SECONDS));
        return new ResponseInputStream(content, response.statusCode(), Map.of(), content);
      }
    } catch (InterruptedException | ExecutionException | TimeoutException e) {
      throw new IOException("the answer broke off", e);
    }
  }

  private static Duration timeout(int bytes) {
    return MIN_TIMEOUT.plusSeconds(bytes / MIN_BYTES_PER_SECOND);
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    if (call(object(name).method(HttpMethod.PUT).requestBody(content)).isEmpty()) {
      throw noBucket();
    }
  }

  @Override
  public Optional<byte[]> get(String name) throws IOException {
    return call(object(name));
  }

  @Override
  public void delete(String name) throws IOException {
    call(object(name).method(HttpMethod.DELETE));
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
    var page = call(token.isEmpty() ? request : request.query("continuation-token", token));
    try {
      return XmlElement.parse(new String(page.orElseThrow(this::noBucket), UTF_8));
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

  /** Empty if the bucket or the object does not exist. */
  private Optional<byte[]> call(Request request) throws IOException {
    try (var response = request.responseInputStream()) {
      var content = response.readAllBytes();
      if (response.statusCode() == NOT_FOUND) {
        return Optional.empty();
      }
      if (response.statusCode() / 100 == 2) {
        return Optional.of(content);
      }
      var code = ERROR_CODE.matcher(new String(content, UTF_8));
      throw new IOException(
          host
              + " answers "
              + response.statusCode()
              + (code.find() ? " " + code.group(1) : "")
              + (response.statusCode() < 500
                  ? "; check the access key, its rights and the region"
                  : ""));
    } catch (RuntimeException e) {
      throw new IOException("cannot reach " + host + ": " + CopyStore.describe(e), e);
    }
  }

  private IOException noBucket() {
    return new IOException(host + " has no bucket " + bucket + "; create it first");
  }
}
