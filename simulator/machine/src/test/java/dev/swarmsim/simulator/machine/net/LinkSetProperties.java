package dev.swarmsim.simulator.machine.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class LinkSetProperties {
  private static final List<String> NAMES = List.of("m1", "m2", "w1", "w10", "w2");

  @Property(tries = 200)
  void behavesAsASortedSetOfLinks(@ForAll long seed) {
    var random = new SplittableRandom(seed);
    var set = new LinkSet(NAMES);
    var expected = new TreeSet<LinkId>();
    for (int i = 0; i < 20; i++) {
      List<String> from = some(random);
      List<String> to = some(random);
      LinkSet other = new LinkSet(NAMES).addBetween(from, to);
      Set<LinkId> links = between(from, to);
      switch (random.nextInt(6)) {
        case 0 -> {
          set.removeAll(other);
          expected.removeAll(links);
        }
        case 1 -> {
          set = set.intersection(other);
          expected.retainAll(links);
        }
        case 2 -> {
          var targets = new TreeSet<>(to);
          targets.add("outsider");
          set = set.restrictedTo(source -> from.contains(source) ? targets : Set.of());
          expected.retainAll(links);
        }
        default -> {
          set.addAll(other);
          expected.addAll(links);
        }
      }

      assertEquals(List.copyOf(expected), set.toList());
      assertEquals(expected.size(), set.size());
      assertEquals(expected.isEmpty(), set.isEmpty());
      assertEquals(set.toList(), between(NAMES, NAMES).stream().filter(set::contains).toList());
      assertEquals(set.toList(), set.stream().toList());
      assertEquals(set.toList(), IntStream.range(0, set.size()).mapToObj(set::get).toList());
      assertEquals(set.toList().equals(other.toList()), set.hasSameLinks(other));
    }
  }

  private static List<String> some(RandomGenerator random) {
    return NAMES.stream().filter(_ -> random.nextInt(3) > 0).toList();
  }

  private static Set<LinkId> between(List<String> from, List<String> to) {
    var links = new TreeSet<LinkId>();
    from.forEach(one -> to.forEach(other -> links.add(new LinkId(one, other))));
    links.removeIf(link -> link.from().equals(link.to()));
    return links;
  }
}
