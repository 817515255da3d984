package dev.usher.chat.model;

import com.google.common.io.ByteStreams;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.language.SystemAct;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A linear classifier of intents, with an index of the sentences that templates match exactly. The
 * weights are integers, so scores are the same on every machine. Immutable; safe for any thread.
 */
public final class IntentModel {
  private static final int MAGIC = 0x55534852; // "USHR"
  private static final int VERSION = 1;
  private static final int INTENTS = IntentId.values().length;

  private final HashIndex features = new HashIndex();
  private final byte[] weights;
  private final int scaleMillionths;
  private final HashIndex sentences = new HashIndex();
  private final short[] templates;
  private final String hash;

  private IntentModel(byte[] file) {
    var in = ByteBuffer.wrap(file);
    if (in.getInt() != MAGIC || in.getInt() != VERSION || in.getInt() != INTENTS) {
      throw new IllegalArgumentException(
          "not a model file of this version: run the Maven build again");
    }
    scaleMillionths = in.getInt();
    for (int left = in.getInt(); left > 0; left--) {
      features.add(in.getLong());
    }
    weights = new byte[features.size() * INTENTS];
    in.get(weights);
    templates = new short[in.getInt()];
    for (int i = 0; i < templates.length; i++) {
      templates[sentences.add(in.getLong())] = in.getShort();
    }
    hash = Sha256.ofBytes(file);
  }

  /** SHA-256 of the file, in hexadecimal. */
  public String hash() {
    return hash;
  }

  /** The column of an intent's weights. The file relies on the order of the constants. */
  @SuppressWarnings("EnumOrdinal")
  public static int column(IntentId intent) {
    return intent.ordinal();
  }

  /** The value of one unit of score, in millionths of a logit. */
  public int scaleMillionths() {
    return scaleMillionths;
  }

  /** The index of a feature, or -1 when the model doesn't have it. */
  public int featureIndex(long feature) {
    return features.indexOf(feature);
  }

  /** The weight of a feature for an intent; both are indexes. */
  public int weight(int feature, int intent) {
    return weights[feature * INTENTS + intent];
  }

  /** The score of every intent, by {@link #column}, after an act of the assistant. */
  public int[] scores(List<String> items, SystemAct lastAct, Set<SlotId> requestedSlots) {
    int[] scores = new int[INTENTS];
    Featurizer.extract(
        items,
        lastAct,
        requestedSlots,
        (feature, first, count) -> {
          int known = featureIndex(feature);
          for (int i = 0; known >= 0 && i < INTENTS; i++) {
            scores[i] += weight(known, i);
          }
        });
    return scores;
  }

  /** The index of the template that has this sentence, or -1. */
  public int templateIndex(long sentence) {
    int number = sentences.indexOf(sentence);
    return number < 0 ? -1 : templates[number];
  }

  static byte[] serialize(
      long[] features, byte[] weights, int scaleMillionths, Map<Long, Integer> templates) {
    var out = ByteStreams.newDataOutput();
    out.writeInt(MAGIC);
    out.writeInt(VERSION);
    out.writeInt(INTENTS);
    out.writeInt(scaleMillionths);
    out.writeInt(features.length);
    for (long feature : features) {
      out.writeLong(feature);
    }
    out.write(weights);
    out.writeInt(templates.size());
    for (var sentence : templates.entrySet()) {
      out.writeLong(sentence.getKey());
      out.writeShort(sentence.getValue());
    }
    return out.toByteArray();
  }

  /**
   * Reads a model file.
   *
   * @throws IllegalArgumentException when the file is truncated or of another version
   */
  public static IntentModel read(byte[] file) {
    try {
      return new IntentModel(file);
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("the model file is truncated", e);
    }
  }

  /**
   * Reads a model of the jar.
   *
   * @param id of the language
   * @throws IllegalStateException when the jar has none
   */
  public static IntentModel loadBundled(String id) {
    String file = "chat/" + id + ".model";
    try (var stream = IntentModel.class.getClassLoader().getResourceAsStream(file)) {
      if (stream == null) {
        throw new IllegalStateException(
            file + " is missing: run the Maven build, which compiles the models");
      }
      return read(stream.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }

  /** Numbers 64-bit hashes from 0 in insertion order. An open-addressing hash table. */
  static final class HashIndex {
    private long[] keys = new long[1 << 11];

    /** The number of a key plus one; 0 where there is none. At most half full. */
    private int[] buckets = new int[2 * keys.length];

    private int size;

    int size() {
      return size;
    }

    /** The number of a key, or -1. */
    int indexOf(long key) {
      return buckets[bucket(key)] - 1;
    }

    /** The number of a key; adds the key if it is new. */
    int add(long key) {
      if (size == keys.length) {
        keys = Arrays.copyOf(keys, 2 * size);
        buckets = new int[2 * keys.length];
        for (int i = 0; i < size; i++) {
          buckets[bucket(keys[i])] = i + 1;
        }
      }
      int at = bucket(key);
      if (buckets[at] == 0) {
        keys[size++] = key;
        buckets[at] = size;
      }
      return buckets[at] - 1;
    }

    /** The keys in the order of their numbers. */
    long[] keys() {
      return Arrays.copyOf(keys, size);
    }

    /** Where the key is, or belongs. */
    private int bucket(long key) {
      int mask = buckets.length - 1;
      int at = Long.hashCode(key) & mask;
      while (buckets[at] != 0 && keys[buckets[at] - 1] != key) {
        at = (at + 1) & mask;
      }
      return at;
    }
  }
}
