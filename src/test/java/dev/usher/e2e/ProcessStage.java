package dev.usher.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Message;
import dev.usher.api.auth.v1.CreateSessionRequest;
import dev.usher.api.auth.v1.Session;
import dev.usher.api.order.v1.CancelOrderRequest;
import dev.usher.api.order.v1.Order;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.UsherClient;
import dev.usher.grpc.policy.MethodPolicy;
import dev.usher.house.story.Stage;
import dev.usher.house.story.Stage.Client;
import dev.usher.tools.scenario.LeaderLookup;
import dev.usher.tools.scenario.Poll;
import io.grpc.MethodDescriptor;
import java.net.URI;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;

/** Real processes as the stage of a story. */
record ProcessStage(EndToEndFixture fixture) implements Stage {
  private record Person(UsherClient client) implements Client {
    @Override
    @SuppressWarnings("unchecked") // the caller names the method's result type
    public <R> R call(Message.Builder request) {
      var id = request.getDescriptorForType().findFieldByName("request_id");
      if (id != null && request.getField(id).equals("")) {
        request.setField(id, UUID.randomUUID().toString());
      }
      var method = MethodPolicy.ofRequest(request.build(), false).method();
      var stubs =
          method.getFile().getOptions().getJavaPackage()
              + "."
              + method.getService().getName()
              + "Grpc";
      try {
        var rpc = Class.forName(stubs).getMethod("get" + method.getName() + "Method").invoke(null);
        return (R) client.call((MethodDescriptor<Message, Message>) rpc, request.build());
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public String refusal(Message.Builder request) {
      try {
        call(request);
        return "";
      } catch (CallFailedException refused) {
        return refused.reason();
      }
    }

    @Override
    public Client at(int node) {
      return new Person(client.startingAt(node).withAttemptTimeout(EndToEndFixture.TIMEOUT));
    }
  }

  @Override
  public Client operator() {
    return new Person(fixture.sale().operator());
  }

  @Override
  public Client logIn(String email, String password) {
    Session session =
        new Person(fixture.sale().anonymous())
            .call(CreateSessionRequest.newBuilder().setEmail(email).setPassword(password));
    return new Person(fixture.sale().anonymous().withToken(session.getToken()));
  }

  @Override
  public void postToProvider(String uri, String form) {
    new ProviderAccount(fixture.cluster().layout()).submit(URI.create(uri).getPath(), form);
  }

  @Override
  public JsonNode providerSummary() {
    return new ProviderAccount(fixture.cluster().layout()).summary();
  }

  /** The deadline is 16 minutes away, so the buyer cancels, and the bank pays all the same. */
  @Override
  public void payTooLate(Client buyer, Order order) {
    buyer.call(CancelOrderRequest.newBuilder().setName(order.getName()));

    postToProvider("/usher/faults", "name=paid-late&times=1");
    postToProvider(order.getNextActionUri(), "answer=approve");
  }

  @Override
  public long millis() {
    return System.currentTimeMillis();
  }

  @Override
  public void waitUntil(long timeMs) {
    await("the time", () -> millis() > timeMs);
  }

  @Override
  public void await(String what, BooleanSupplier condition) {
    assertThat(Poll.untilTrue(EndToEndFixture.LONG_TIMEOUT, condition)).as(what).isTrue();
  }

  @Override
  public void together(List<Runnable> errands) {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      errands.stream()
          .map(errand -> CompletableFuture.runAsync(errand, threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  @Override
  public int leaderOfOrders() {
    var leader =
        Poll.until(
            EndToEndFixture.TIMEOUT, () -> LeaderLookup.find(fixture.status(), "groups/seats-0"));
    return fixture.indexOf(leader.orElseThrow().id());
  }

  @Override
  public void kill(int node) {
    fixture.cluster().kill(fixture.cluster().layout().nodes().get(node));
  }

  @Override
  public void recover() {
    fixture.cluster().start(progress -> {});
  }
}
