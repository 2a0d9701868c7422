package dev.swarmsim.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each planted bug is detected by its check, under a seed that {@code scripts/planted-bugs} found.
 * docs/internals/generated/planted-bugs.md has the detection rates over many seeds.
 */
class PlantedBugTest {
  private static final Map<String, Long> SEEDS = KnownSeeds.read();

  static Stream<String> bugs() {
    return BugCatalogue.all().stream().map(PlantedBug::id);
  }

  @Test
  void seedIsKnownForEveryBug() {
    assertEquals(bugs().sorted().toList(), SEEDS.keySet().stream().sorted().toList());
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("slow")
  void knownSeedExposesTheBug(String id) {
    PlantedBug bug = BugCatalogue.get(id);
    long seed = SEEDS.get(id);

    Optional<Invariants.Broken> found = SeedSearch.run(bug, seed);

    assertTrue(
        found.isPresent(),
        "seed %d shows %s no more; if the core has changed, run scripts/planted-bugs"
            .formatted(seed, id));
    assertTrue(bug.checks().contains(found.get().property), found.get().getMessage());
    assertEquals(
        found.map(Invariants.Broken::getMessage),
        SeedSearch.run(bug, seed).map(Invariants.Broken::getMessage));
  }
}
