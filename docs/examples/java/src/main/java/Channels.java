import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import io.grpc.EquivalentAddressGroup;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.StatusOr;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.MetadataUtils;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** Opens channels that spread their calls over all nodes, and leave out a node that hangs. */
final class Channels {
  static {
    NameResolverRegistry.getDefaultRegistry().register(new AddressLists());
  }

  /** The channel uses TLS unless {@code caFile} is empty. */
  static ManagedChannel open(String target, String caFile, String token) throws IOException {
    var credentials =
        caFile.isEmpty()
            ? InsecureChannelCredentials.create()
            : TlsChannelCredentials.newBuilder().trustManager(new File(caFile)).build();
    var config = Files.readString(Path.of("service-config.json"));
    var headers = new Metadata();
    headers.put(
        Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + token);
    return Grpc.newChannelBuilder(target, credentials)
        .defaultServiceConfig(new Gson().fromJson(config, new TypeToken<Map<String, ?>>() {}))
        .keepAliveTime(10, SECONDS) // grpc-java allows no less.
        .keepAliveTimeout(1, SECONDS)
        .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
        .build();
  }

  /** Resolves the target {@code ipv4:ADDRESS:PORT,ADDRESS:PORT}, which grpc-java does not know. */
  private static final class AddressLists extends NameResolverProvider {
    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
      var nodes =
          Stream.of(target.getSchemeSpecificPart().split(","))
              .map(node -> URI.create("//" + node))
              .map(node -> new InetSocketAddress(node.getHost(), node.getPort()))
              .map(EquivalentAddressGroup::new)
              .toList();
      return new NameResolver() {
        @Override
        public void start(Listener2 listener) {
          listener.onResult(
              ResolutionResult.newBuilder().setAddressesOrError(StatusOr.fromValue(nodes)).build());
        }

        @Override
        public String getServiceAuthority() {
          return "localhost"; // Every node's certificate has this name.
        }

        @Override
        public void shutdown() {}
      };
    }

    @Override
    public String getDefaultScheme() {
      return "ipv4";
    }

    @Override
    protected boolean isAvailable() {
      return true;
    }

    @Override
    protected int priority() {
      return 0; // A target without a scheme stays a DNS name.
    }
  }
}
