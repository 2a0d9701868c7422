package dev.swarmsim.kubernetes.object;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;

/** Checks trees and dates against the JDK's maps and formatters. */
class TreeProperties {
  @Property
  void treeBehavesLikeASortedMap(@ForAll long seed) {
    var random = new SplittableRandom(seed);
    Tree one = RandomTrees.tree(random, 2);
    Tree other = RandomTrees.tree(random, 2);
    var model = new TreeMap<String, Object>();
    one.forEach(model::put);
    other.forEach(model::put);
    assertEquals(Tree.from(model), one.putAll(other));
    assertEquals(
        Tree.from(model),
        Tree.of(
            model.reversed().entrySet().stream()
                .flatMap(field -> Stream.of(field.getKey(), field.getValue()))
                .toArray()));

    model.values().removeIf(String.class::isInstance);
    assertEquals(
        Tree.from(model),
        one.putAll(other).mapValues((_, value) -> value instanceof String ? null : value));
  }

  @Property
  void valueAtAPathCanBeSetAndRemoved(@ForAll long seed) {
    var random = new SplittableRandom(seed);
    Tree tree = RandomTrees.tree(random, 3);
    String before = tree.toString();
    String path =
        Stream.generate(() -> RandomTrees.key(random))
            .limit(1 + random.nextInt(3))
            .collect(Collectors.joining("."));
    assertEquals("new", tree.with(path, "new").at(path));
    assertFalse(tree.without(path).has(path));
    assertEquals(tree.has(path), !tree.without(path).equals(tree));
    assertEquals(before, tree.toString());
  }

  @Property
  void storedDatesAreThoseOfTheJdk(@ForAll @LongRange(max = 6_000_000_000_000_000L) long micros) {
    long nanos = micros * 1000;
    assertEquals(Instant.ofEpochSecond(0, nanos), Instant.parse(Times.formatMicros(nanos)));
    assertEquals(nanos, Times.parse(Times.formatMicros(nanos)));
    assertEquals(nanos / Times.SECOND * Times.SECOND, Times.parse(Times.format(nanos)));
  }

  @Example
  void impossibleDateIsRejected() {
    assertThrows(DateTimeException.class, () -> Times.parse("2026-02-30T00:00:00Z"));
  }
}
