package dev.swarmsim.simulator.scenario;

import dev.swarmsim.simulator.scenario.yaml.output.YamlScalars;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A scenario fragment with placeholders that a seed fills: ranges and choices. {@code toString}
 * returns the scenario syntax.
 */
public sealed interface Template {

  /** Fills the placeholders and returns flow-style YAML. */
  String draw(RandomGenerator random);

  /**
   * A text with placeholders in braces: {@code service scale web={0..5}}, {@code nginx:{a|b}}.
   *
   * @param text without quotes
   */
  record Text(String text) implements Template {
    private static final Pattern HOLE = Pattern.compile("\\{([^{}]*(?:\\.\\.|\\|)[^{}]*)}");

    @Override
    public String draw(RandomGenerator random) {
      return YamlScalars.inFlow(filled(random));
    }

    /** Returns the unquoted text with its placeholders filled. */
    public String filled(RandomGenerator random) {
      return HOLE.matcher(text)
          .replaceAll(hole -> Matcher.quoteReplacement(fill(hole.group(1), random)));
    }

    private static String fill(String hole, RandomGenerator random) {
      if (Range.looksLike(hole)) {
        try {
          return Range.parse(hole).draw(random);
        } catch (dev.swarmsim.simulator.base.text.TextException notARange) {
          return hole;
        }
      }
      String[] words = hole.split("\\|", -1);
      return words[random.nextInt(words.length)];
    }

    @Override
    public String toString() {
      return YamlScalars.inFlow(text);
    }
  }

  /** A value from a range. */
  record Drawn(Range range) implements Template {
    @Override
    public String draw(RandomGenerator random) {
      return range.draw(random);
    }

    @Override
    public String toString() {
      return range.toString();
    }
  }

  /** A uniform choice: {@code {any: [leader, minority]}}. */
  record Any(List<Template> choices) implements Template {
    public Any {
      choices = List.copyOf(choices);
    }

    @Override
    public String draw(RandomGenerator random) {
      return choices.get(random.nextInt(choices.size())).draw(random);
    }

    @Override
    public String toString() {
      return "{any: " + new Items(choices) + "}";
    }
  }

  /** A list. */
  record Items(List<Template> items) implements Template {
    public Items {
      items = List.copyOf(items);
    }

    @Override
    public String draw(RandomGenerator random) {
      var drawn = new ArrayList<String>();
      items.forEach(item -> drawn.add(item.draw(random)));
      return "[" + String.join(", ", drawn) + "]";
    }

    @Override
    public String toString() {
      return items.stream().map(Template::toString).collect(Collectors.joining(", ", "[", "]"));
    }
  }

  /** An ordered mapping. */
  record Keys(List<Key> keys) implements Template {
    public Keys {
      keys = List.copyOf(keys);
    }

    @Override
    public String draw(RandomGenerator random) {
      var drawn = new ArrayList<String>();
      keys.forEach(
          key -> drawn.add(YamlScalars.inFlow(key.name()) + ": " + key.value().draw(random)));
      return "{" + String.join(", ", drawn) + "}";
    }

    /** Returns whether it has that key. */
    public boolean has(String name) {
      return keys.stream().anyMatch(key -> key.name().equals(name));
    }

    @Override
    public String toString() {
      return keys.stream()
          .map(key -> YamlScalars.inFlow(key.name()) + ": " + key.value())
          .collect(Collectors.joining(", ", "{", "}"));
    }
  }

  /** A key and its value. */
  record Key(String name, Template value) {}

  /**
   * The placeholder {@code sides}: two random groups of managers. A manager may be in neither and
   * then reaches both.
   */
  record Sides(List<String> managers) implements Template {
    public Sides {
      managers = List.copyOf(managers);
    }

    @Override
    public String draw(RandomGenerator random) {
      var left = new ArrayList<String>();
      var right = new ArrayList<String>();
      for (String manager : managers) {
        int side = random.nextInt(5);
        if (side < 2) {
          left.add(manager);
        } else if (side < 4) {
          right.add(manager);
        }
      }
      return left.isEmpty() || right.isEmpty()
          ? "[leader, followers]"
          : "[" + YamlScalars.list(left) + ", " + YamlScalars.list(right) + "]";
    }

    @Override
    public String toString() {
      return "sides";
    }
  }
}
