package dev.usher.chat.language;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * A pattern that stands for sentences of one intent.
 *
 * @param id intent and number, for example {@code book_tickets.3}
 * @param location {@code file:line}
 * @param systemActs after which it means this intent; empty: after each that the intent has a
 *     weight for
 */
public record Template(
    IntentId intent, String id, String location, Set<SystemAct> systemActs, TemplateNode root) {
  /** Maximum number of sentences listed for one template. */
  public static final int MAX_SENTENCES = 200;

  public Template {
    systemActs = Set.copyOf(systemActs);
  }

  /** All sentences, or {@link #MAX_SENTENCES} random ones when there are more. */
  public List<List<String>> sentences(RandomGenerator random) {
    if (root.sentenceCount() <= MAX_SENTENCES) {
      return root.allSentences();
    }
    var some = new ArrayList<List<String>>(MAX_SENTENCES);
    for (int i = 0; i < MAX_SENTENCES; i++) {
      some.add(sentence(random));
    }
    return some;
  }

  /** A random sentence. */
  public List<String> sentence(RandomGenerator random) {
    var words = new ArrayList<String>();
    root.addRandomSentence(random, words);
    return words;
  }

  /** A node of a template's syntax tree. */
  public sealed interface TemplateNode {
    /** Stands for one or two unknown words. */
    String WILDCARD = "*";

    /** The number of sentences; {@link Long#MAX_VALUE} when there are more. */
    long sentenceCount();

    /** Appends a random sentence. */
    void addRandomSentence(RandomGenerator random, List<String> words);

    /** Every sentence. Only for nodes with a small {@link #sentenceCount}. */
    List<List<String>> allSentences();

    /** Words and slots in order; a slot is {@code {slot}}. */
    record Words(List<String> items) implements TemplateNode {
      public Words {
        items = List.copyOf(items);
      }

      @Override
      public long sentenceCount() {
        return 1;
      }

      @Override
      public void addRandomSentence(RandomGenerator random, List<String> words) {
        words.addAll(items);
      }

      @Override
      public List<List<String>> allSentences() {
        return List.of(items);
      }
    }

    /** One of several. */
    record Choice(List<TemplateNode> options) implements TemplateNode {
      public Choice {
        options = List.copyOf(options);
      }

      @Override
      public long sentenceCount() {
        long sum = 0;
        for (var option : options) {
          long count = option.sentenceCount();
          sum = sum > Long.MAX_VALUE - count ? Long.MAX_VALUE : sum + count;
        }
        return sum;
      }

      @Override
      public void addRandomSentence(RandomGenerator random, List<String> words) {
        options.get(random.nextInt(options.size())).addRandomSentence(random, words);
      }

      @Override
      public List<List<String>> allSentences() {
        return options.stream().flatMap(option -> option.allSentences().stream()).toList();
      }
    }

    /** One after the other. */
    record Sequence(List<TemplateNode> parts) implements TemplateNode {
      public Sequence {
        parts = List.copyOf(parts);
      }

      @Override
      public long sentenceCount() {
        long product = 1;
        for (var part : parts) {
          long count = part.sentenceCount();
          product =
              count > 0 && product > Long.MAX_VALUE / count ? Long.MAX_VALUE : product * count;
        }
        return product;
      }

      @Override
      public void addRandomSentence(RandomGenerator random, List<String> words) {
        parts.forEach(part -> part.addRandomSentence(random, words));
      }

      @Override
      public List<List<String>> allSentences() {
        List<List<String>> sentences = List.of(List.of());
        for (var part : parts) {
          var longer = new ArrayList<List<String>>();
          for (var begin : sentences) {
            for (var end : part.allSentences()) {
              var sentence = new ArrayList<String>(begin);
              sentence.addAll(end);
              longer.add(sentence);
            }
          }
          sentences = longer;
        }
        return sentences;
      }
    }
  }
}
