package dev.usher.cli.local;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Hands out local TCP ports for servers that start later.
 *
 * <p>A port looks free until its server has started, and while that server is down. So a process
 * gives its ports out in turn, and only from blocks that it has claimed. It claims a block by
 * keeping the UDP port of the block's first number until it exits.
 */
public final class FreePorts {
  /**
   * The range lies below the kernel's ephemeral ports (32768 and up on Linux). Otherwise an
   * outgoing connection could take a killed node's port before the node restarts.
   */
  private static final int FIRST = 20_000;

  private static final int COUNT = 12_000;
  private static final int BLOCK = 50;
  private static final InetAddress HOST = InetAddress.getLoopbackAddress();
  private static final FreePorts OF_PROCESS =
      new FreePorts(RandomGenerator.getDefault().nextInt(COUNT));

  private final Map<Integer, DatagramSocket> claims = new HashMap<>();
  private int offset;

  FreePorts(int offset) {
    this.offset = offset;
  }

  /** Returns distinct free ports, which no other process of Usher's is given. */
  public static List<Integer> take(int count) throws IOException {
    return OF_PROCESS.next(count);
  }

  synchronized List<Integer> next(int count) throws IOException {
    var ports = new ArrayList<Integer>();
    for (int tries = 0; ports.size() < count; tries++) {
      if (tries == COUNT) {
        throw new IOException(
            "no " + count + " free ports between " + FIRST + " and " + (FIRST + COUNT));
      }
      int port = FIRST + offset;
      offset = (offset + 1) % COUNT;
      if (claim(port - port % BLOCK) && isFree(port)) {
        ports.add(port);
      }
    }
    return List.copyOf(ports);
  }

  private boolean claim(int block) {
    try {
      if (!claims.containsKey(block)) {
        claims.put(block, new DatagramSocket(block, HOST));
      }
      return true;
    } catch (SocketException taken) {
      return false;
    }
  }

  static boolean isFree(int port) {
    try {
      probe(new InetSocketAddress(HOST, port));
      return true;
    } catch (IOException taken) {
      return false;
    }
  }

  /**
   * Throws if a server could not open this address. The probe must not listen: a process that
   * another thread is starting inherits its socket for a moment, and would block the port.
   */
  static void probe(InetSocketAddress address) throws IOException {
    try (var socket = new Socket()) {
      // As the servers do: connections in TIME_WAIT do not block the port.
      socket.setReuseAddress(true);
      socket.bind(address);
    }
  }
}
