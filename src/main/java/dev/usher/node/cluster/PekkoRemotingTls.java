package dev.usher.node.cluster;

import dev.usher.raft.NodeId;
import dev.usher.tls.TlsCredentials;
import java.util.Set;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import scala.Option;

/**
 * Mutual TLS for Pekko's remoting. Accepts members of the cluster only, by the names in their
 * certificates. The member's identity does not matter here: all members share all shards.
 */
public class PekkoRemotingTls implements SSLEngineProvider {
  private final SSLContext context;
  private final Predicate<NodeId> isMember;

  public PekkoRemotingTls(TlsCredentials credentials, Predicate<NodeId> isMember) {
    this.context = credentials.sslContext();
    this.isMember = isMember;
  }

  @Override
  public SSLEngine createServerSSLEngine(String host, int port) {
    SSLEngine engine = context.createSSLEngine(host, port);
    engine.setUseClientMode(false);
    engine.setNeedClientAuth(true);
    return engine;
  }

  @Override
  public SSLEngine createClientSSLEngine(String host, int port) {
    SSLEngine engine = context.createSSLEngine(host, port);
    engine.setUseClientMode(true);
    return engine;
  }

  @Override
  public Option<Throwable> verifyClientSession(String host, SSLSession session) {
    return verify(session);
  }

  @Override
  public Option<Throwable> verifyServerSession(String host, SSLSession session) {
    return verify(session);
  }

  private Option<Throwable> verify(SSLSession session) {
    Set<String> names = TlsCredentials.peerNames(session);
    return names.stream().filter(NodeId::isValid).map(NodeId::new).anyMatch(isMember)
        ? Option.empty()
        : Option.apply(
            new SSLException("the certificate for " + names + " does not belong to a member"));
  }
}
