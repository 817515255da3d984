package dev.usher.chat.understanding;

import com.google.common.primitives.Ints;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.model.Featurizer;
import dev.usher.chat.model.IntentModel;
import java.util.ArrayList;
import java.util.List;

/** Computes the probability of each intent from the model. Safe for any thread. */
final class IntentClassifier {
  private static final int INTENTS = IntentId.values().length;
  private static final int MAX_REASONS = 3;

  /** A feature covers none to three items. */
  private static final int SPAN_LENGTHS = 4;

  private final IntentModel model;
  private final double unit;

  /**
   * @param temperatureThousandths divides the model's scores
   */
  IntentClassifier(IntentModel model, int temperatureThousandths) {
    this.model = model;
    this.unit = model.scaleMillionths() / 1000.0 / temperatureThousandths;
  }

  final class Prediction {
    private final List<String> items;
    private final DialogueContext context;
    private final double[] probabilities = new double[INTENTS];

    private Prediction(List<String> items, DialogueContext context) {
      this.items = items;
      this.context = context;
      softmax(model.scores(items, context.lastAct(), context.requestedSlots()));
    }

    private void softmax(int[] scores) {
      int top = Ints.max(scores);
      double sum = 0;
      for (int i = 0; i < INTENTS; i++) {
        probabilities[i] = StrictMath.exp((scores[i] - top) * unit);
        sum += probabilities[i];
      }
      for (int i = 0; i < INTENTS; i++) {
        probabilities[i] /= sum;
      }
    }

    double probability(IntentId intent) {
      return probabilities[IntentModel.column(intent)];
    }

    /** The most likely in-scope intent other than {@code excluded}. */
    IntentId mostLikelyExcept(IntentId excluded) {
      var best = excluded == IntentId.INFORM ? IntentId.HELP : IntentId.INFORM;
      for (var intent : IntentId.values()) {
        if (intent != IntentId.OUT_OF_SCOPE
            && intent != excluded
            && probability(intent) > probability(best)) {
          best = intent;
        }
      }
      return best;
    }

    /** The words with the most weight for one intent and against another. */
    List<String> reasons(IntentId meant, IntentId other) {
      // by first item and length; length 0 is the last act of the assistant
      int[] weights = new int[Math.max(1, items.size()) * SPAN_LENGTHS];
      Featurizer.extract(
          items,
          context.lastAct(),
          context.requestedSlots(),
          (feature, first, count) -> {
            int known = model.featureIndex(feature);
            if (known >= 0) {
              weights[first * SPAN_LENGTHS + count] +=
                  model.weight(known, IntentModel.column(meant))
                      - model.weight(known, IntentModel.column(other));
            }
          });
      var reasons = new ArrayList<String>(MAX_REASONS);

      while (reasons.size() < MAX_REASONS && Ints.max(weights) > 0) {
        int strongest = Ints.indexOf(weights, Ints.max(weights));
        long tenths = Math.round(weights[strongest] * unit * 10);
        String name = name(strongest / SPAN_LENGTHS, strongest % SPAN_LENGTHS);
        reasons.add(name + " +" + tenths / 10 + "." + tenths % 10);
        weights[strongest] = 0;
      }
      return reasons;
    }

    private String name(int first, int count) {
      return count == 0
          ? "after " + context.lastAct().label()
          : "'" + String.join(" ", items.subList(first, first + count)) + "'";
    }
  }

  Prediction classify(List<String> items, DialogueContext context) {
    return new Prediction(items, context);
  }
}
