package dev.usher.house.story;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Message;
import dev.usher.api.order.v1.Order;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Three nodes, numbered from 0, with two seat groups and the payment sandbox. Its methods block.
 */
public interface Stage {
  /** A client that repeats a call until it has an answer. The request's type names the method. */
  interface Client {
    <R> R call(Message.Builder request);

    /** The error's reason; empty if the call succeeds. */
    String refusal(Message.Builder request);

    /** Its calls go to that node first. */
    Client at(int node);
  }

  Client operator();

  Client logIn(String email, String password);

  /**
   * @param uri of the sandbox, or a path there
   */
  void postToProvider(String uri, String form);

  /** The sandbox's {@code /usher/summary}. */
  JsonNode providerSummary();

  /** Lets an order end unpaid, though its buyer pays at the bank. */
  void payTooLate(Client buyer, Order order);

  long millis();

  void waitUntil(long timeMs);

  void await(String what, BooleanSupplier condition);

  void together(List<Runnable> errands);

  int leaderOfOrders();

  void kill(int node);

  /** Returns when all nodes serve again. */
  void recover();
}
