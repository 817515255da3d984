package dev.usher.chat.model;

import com.google.common.primitives.Floats;
import com.google.common.primitives.Ints;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.Language;
import dev.usher.chat.language.Template;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Trains a multinomial logistic regression by stochastic gradient descent with AdaGrad (Duchi,
 * Hazan, Singer 2011). Runs in one thread, in a fixed order and with {@link StrictMath}, so the
 * model is the same on every JDK.
 */
final class Trainer {
  private static final int INTENTS = IntentId.values().length;
  private static final int EPOCHS = 4;
  private static final float LEARNING_RATE = 0.12f;
  private static final int MIN_OCCURRENCES = 4;
  private static final int MAX_WEIGHT = 127;

  private final Language language;
  private final List<TrainingExampleGenerator.TrainingExample> examples;
  private final IntentModel.HashIndex features = new IntentModel.HashIndex();
  private final int[][] rows;

  private Trainer(Language language) {
    this.language = language;
    this.examples = new TrainingExampleGenerator(language).generate();
    this.rows = rows();
  }

  /** The contents of the model file. */
  static byte[] train(Language language) {
    return new Trainer(language).trainModel();
  }

  /** The features of each example, without those that occur too rarely. */
  private int[][] rows() {
    var all = new IntentModel.HashIndex();
    int[][] rows = new int[examples.size()][];
    for (int i = 0; i < rows.length; i++) {
      var example = examples.get(i);
      var row = IntStream.builder();
      Featurizer.extract(
          example.items(),
          example.lastAct(),
          example.requestedSlots(),
          (feature, first, count) -> row.add(all.add(feature)));
      rows[i] = row.build().toArray();
    }
    int[] seen = new int[all.size()];
    Arrays.stream(rows).flatMapToInt(Arrays::stream).forEach(feature -> seen[feature]++);
    long[] keys = all.keys();
    for (int i = 0; i < rows.length; i++) {
      rows[i] =
          Arrays.stream(rows[i])
              .filter(feature -> seen[feature] >= MIN_OCCURRENCES)
              .map(feature -> features.add(keys[feature]))
              .toArray();
    }
    return rows;
  }

  private byte[] trainModel() {
    float[] weights = new float[features.size() * INTENTS];
    float[] squares = new float[features.size()];
    Arrays.fill(squares, 1e-3f);
    int[] order = new int[rows.length];
    Arrays.setAll(order, i -> i);
    var random = new Random(7);
    for (int epoch = 0; epoch < EPOCHS; epoch++) {
      Collections.shuffle(Ints.asList(order), random);
      for (int i : order) {
        learn(rows[i], IntentModel.column(examples.get(i).intent()), weights, squares);
      }
    }
    return quantize(weights);
  }

  private static void learn(int[] row, int intent, float[] weights, float[] squares) {
    float[] slopes = new float[INTENTS];
    for (int feature : row) {
      int at = feature * INTENTS;
      for (int c = 0; c < INTENTS; c++) {
        slopes[c] += weights[at + c];
      }
    }
    softmax(slopes);
    slopes[intent] -= 1;
    float square = 0;
    for (float slope : slopes) {
      square += slope * slope;
    }
    if (square < 1e-6f) {
      return;
    }
    for (int feature : row) {
      squares[feature] += square;
      float step = LEARNING_RATE / (float) StrictMath.sqrt(squares[feature]);
      int at = feature * INTENTS;
      for (int c = 0; c < INTENTS; c++) {
        weights[at + c] -= step * slopes[c];
      }
    }
  }

  private static void softmax(float[] scores) {
    float top = Floats.max(scores);
    float sum = 0;
    for (int c = 0; c < scores.length; c++) {
      scores[c] = (float) StrictMath.exp(scores[c] - top);
      sum += scores[c];
    }
    for (int c = 0; c < scores.length; c++) {
      scores[c] /= sum;
    }
  }

  private byte[] quantize(float[] weights) {
    float unit = Math.max(Floats.max(weights), -Floats.min(weights)) / MAX_WEIGHT;
    long[] keys = features.keys();
    var kept = new IntentModel.HashIndex();
    byte[] bytes = new byte[weights.length];

    for (int feature = 0; feature < keys.length; feature++) {
      boolean says = false;
      for (int c = 0; c < INTENTS; c++) {
        byte weight = (byte) Math.round(weights[feature * INTENTS + c] / unit);
        bytes[kept.size() * INTENTS + c] = weight;
        says |= Math.abs(weight) > 1;
      }
      if (says) {
        kept.add(keys[feature]);
      }
    }
    return IntentModel.serialize(
        kept.keys(),
        Arrays.copyOf(bytes, kept.size() * INTENTS),
        Math.round(unit * 1_000_000),
        sentences());
  }

  /** The first template of each sentence. */
  private Map<Long, Integer> sentences() {
    var found = new LinkedHashMap<Long, Integer>();
    for (int number = 0; number < language.templates().size(); number++) {
      var template = language.templates().get(number);
      for (var sentence : template.sentences(new Random(template.id().hashCode()))) {
        for (long key : keys(template, sentence)) {
          found.putIfAbsent(key, number);
        }
      }
    }
    return found;
  }

  private long[] keys(Template template, List<String> sentence) {
    var items = language.normalizer().normalize(sentence);
    if (items.isEmpty() || items.contains(Featurizer.UNKNOWN_WORD)) {
      return new long[0];
    }
    return template.systemActs().isEmpty()
        ? new long[] {Featurizer.sentenceHash(items)}
        : template.systemActs().stream()
            .mapToLong(m -> Featurizer.sentenceHash(items, m))
            .toArray();
  }
}
