package dev.usher.e2e;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Gives tests that kill nothing a shared {@link EndToEndFixture} with a single node. They run one
 * at a time and in any order, beside the tests of clusters. A test uses events and accounts of its
 * own, and leaves no payment unfinished.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(OnOneNode.SharedNode.class)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("the shared node")
@interface OnOneNode {
  final class SharedNode extends SharedFixture {
    @Override
    EndToEndFixture start() {
      return EndToEndFixture.open(
          1,
          "usher.booking { reconcile-interval = 500 ms, settlement-grace = 1 s }",
          "usher.payment.ways = [card, paypal, ideal, twint]");
    }
  }
}
