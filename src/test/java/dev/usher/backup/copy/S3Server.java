package dev.usher.backup.copy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.HttpMethod;
import dev.usher.cli.local.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A real S3 server on loopback, with the bucket {@code tickets}. Starting one skips the test if its
 * program is not installed.
 */
record S3Server(Process process, String url) implements AutoCloseable {
  static final String KEY_ID = "usher";
  static final String SECRET = "s/3+c-secret";

  private static final String BUCKET = "tickets";
  private static final Pattern URL = Pattern.compile("http://127[\\d.:]+");

  /** The lock that docs/operating/buckets.md advises. */
  private static final String RETENTION =
      """
      <ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule>
      <DefaultRetention><Mode>COMPLIANCE</Mode><Days>14</Days></DefaultRetention>
      </Rule></ObjectLockConfiguration>
      """;

  /** Starts rclone, whose bucket is a plain directory. */
  static S3Server rclone(Path root) throws IOException {
    Files.createDirectories(root.resolve(BUCKET));
    return start(
        Map.of(),
        "rclone",
        "serve",
        "s3",
        "--addr=127.0.0.1:0",
        "--auth-key=" + KEY_ID + "," + SECRET,
        root.toString());
  }

  /** Starts MinIO, whose bucket has versions and Object Lock. */
  static S3Server lockedMinio(Path root) throws IOException, NoSuchAlgorithmException {
    var server =
        start(
            Map.of(
                "MINIO_ROOT_USER",
                KEY_ID,
                "MINIO_ROOT_PASSWORD",
                SECRET,
                "MINIO_UPDATE",
                "off",
                "MINIO_BROWSER",
                "off"),
            "minio",
            "server",
            "--address=127.0.0.1:" + FreePorts.take(1).getFirst(),
            "--certs-dir=" + root.resolve("certificates"),
            root.resolve("data").toString());
    try {
      server.createLockedBucket();
      return server;
    } catch (RuntimeException e) {
      server.close();
      throw e;
    }
  }

  private static S3Server start(Map<String, String> variables, String... command)
      throws IOException {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(":", -1))
            .anyMatch(each -> Files.isExecutable(Path.of(each, command[0]))),
        command[0] + " is not installed");
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(variables);
    var process = builder.start();
    var output = new StringBuilder();
    for (String line; (line = process.inputReader().readLine()) != null; ) {
      var url = URL.matcher(line);
      if (url.find()) {
        return new S3Server(process, url.group());
      }
      output.append('\n').append(line);
    }
    throw new IOException(command[0] + " has ended:" + output);
  }

  private void createLockedBucket() throws NoSuchAlgorithmException {
    var s3 =
        Client.s3()
            .region(RecoverySheet.DEFAULT_REGION)
            .accessKey(KEY_ID)
            .secretKey(SECRET)
            .baseUrlFactory((service, region) -> url + "/")
            .build();
    s3.path(BUCKET)
        .method(HttpMethod.PUT)
        .header("x-amz-bucket-object-lock-enabled", "true")
        .execute();
    var checksum = MessageDigest.getInstance("MD5").digest(RETENTION.getBytes(UTF_8));
    s3.path(BUCKET)
        .query("object-lock", "")
        .method(HttpMethod.PUT)
        .header("Content-MD5", Base64.getEncoder().encodeToString(checksum))
        .header("Content-Type", "application/xml")
        .requestBody(RETENTION)
        .execute();
  }

  /** Returns a sheet for a folder in the bucket. */
  RecoverySheet sheet() {
    return RecoverySheet.create(url + "/" + BUCKET + "/usher", "", KEY_ID, SECRET);
  }

  void stop() {
    process.destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    stop();
  }
}
