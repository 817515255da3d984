package dev.usher.e2e;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/** As {@link OnOneNode}, for tests that need a cluster. They may kill its nodes. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(OnThreeNodes.SharedCluster.class)
@interface OnThreeNodes {
  final class SharedCluster extends SharedFixture {
    @Override
    EndToEndFixture start() {
      return EndToEndFixture.open(
          3,
          // A killed leader is replaced at once, because its connections close. These only give a
          // test time to act while a saga waits, or while a leader has no followers.
          "usher.raft { election-timeout-min = 1500 ms, election-timeout-max = 1800 ms }",
          "usher.payment.request-timeout = 20 s",
          "usher.log.segment-size = 8 MiB");
    }
  }
}
