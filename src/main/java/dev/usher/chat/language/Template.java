package dev.usher.chat.language;

import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import com.google.common.math.LongMath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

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
    return Stream.generate(() -> sentence(random)).limit(MAX_SENTENCES).toList();
  }

  /** Their words and slots. Templates share most of their nodes, so each is visited only once. */
  static Set<String> words(Stream<TemplateNode> roots) {
    var words = new TreeSet<String>();
    var visited = Sets.<TemplateNode>newIdentityHashSet();
    var pending = new ArrayDeque<>(roots.toList());
    while (!pending.isEmpty()) {
      var node = pending.remove();
      if (visited.add(node)) {
        switch (node) {
          case TemplateNode.Words leaf -> words.addAll(leaf.items());
          case TemplateNode.Choice choice -> pending.addAll(choice.options());
          case TemplateNode.Sequence sequence -> pending.addAll(sequence.parts());
        }
      }
    }
    return words;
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
        return options.stream().map(TemplateNode::sentenceCount).reduce(0L, LongMath::saturatedAdd);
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
        return parts.stream()
            .map(TemplateNode::sentenceCount)
            .reduce(1L, LongMath::saturatedMultiply);
      }

      @Override
      public void addRandomSentence(RandomGenerator random, List<String> words) {
        parts.forEach(part -> part.addRandomSentence(random, words));
      }

      @Override
      public List<List<String>> allSentences() {
        var choices = parts.stream().map(TemplateNode::allSentences).toList();
        return Lists.cartesianProduct(choices).stream()
            .map(chosen -> chosen.stream().flatMap(List::stream).toList())
            .toList();
      }
    }
  }
}
