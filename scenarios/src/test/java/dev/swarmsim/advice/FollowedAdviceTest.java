package dev.swarmsim.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The system properties {@code advice.from} and {@code advice.runs} choose other seeds, for
 * example: {@code scripts/test scenarios FollowedAdviceTest -Pslow -Dadvice.from=5000}.
 */
class FollowedAdviceTest {
  private static final long FROM = Long.getLong("advice.from", 0);
  private static final int RUNS = Integer.getInteger("advice.runs", 100);

  static Stream<Arguments> seeds() {
    return Stream.of(Damage.values())
        .flatMap(damage ->
            LongStream.range(FROM, FROM + RUNS).mapToObj(seed -> Arguments.of(damage, seed)));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("seeds")
  void adviceLeadsToOneClusterAndDestroysNothing(Damage damage, long seed) {
    assertRight(AdviceTrial.run(damage, seed));
  }

  @Tag("slow")
  @ParameterizedTest(name = "{2}")
  @CsvSource({
    "SWARM, 76, a restored manager shares its node id with a machine that is off",
    "SWARM, 189, a backup was restored on another machine than its own",
    "SWARM, 622, a forced manager would remove those that have more",
    "SWARM, 10128, a new swarm lacks as many writes as the original",
    "STATIC_PODS, 117, the peer port of one member is closed for good",
    "STATIC_PODS, 166, a member keeps its data inside its container",
    "STATIC_PODS, 219, two members that are off would start without their data",
    "STATIC_PODS, 370, the only etcd runs on a machine that was reset",
    "STATIC_PODS, 10164, a member has only an outdated directory beside an intact voter",
    "KUBERNETES, 1062, an etcd that began empty has no namespace for a write",
    "SWARM, 1010, two new swarms commit beside the original",
    "STATIC_PODS, 7371, a forced member is all that is left if the others never start",
    "STATIC_PODS, 6496, a member whose data is in its container completes the quorum",
    "STATIC_PODS, 4155, a forced member would stop those that have more",
    "STATIC_PODS, 4259, a member without data would vote if it were started",
    "STATIC_PODS, 5136, two forced members would stop each other",
    "STATIC_PODS, 5213, the backup of an empty member was restored",
    "STATIC_PODS, 3292, a member without data would elect one that lacks committed entries",
    "SWARM, 2042, a forced manager only needs a start, and has all writes",
    "SWARM, 2309, a forced manager is at an address that no peer calls",
    "SWARM, 2341, a forced manager that is off would remove those that have more",
    "SWARM, 1249, a forced manager that does not run would remove those that have more",
    "STATIC_PODS, 1179, an etcd that began empty has a quorum, and has never been written to"
  })
  void rareStateIsRepaired(Damage damage, long seed, String state) {
    assertRight(AdviceTrial.run(damage, seed));
  }

  @ParameterizedTest
  @CsvSource({"SWARM, 2", "STATIC_PODS, 53"})
  void backupOnAWorkerIsFoundAndRestored(Damage damage, long seed) {
    AdviceTrial.Result result = AdviceTrial.run(damage, seed);
    assertRight(result);
    assertTrue(result.transcript().stream().anyMatch(line -> line.matches("\\w+\\$ scp .*w1:.*")));
  }

  private static void assertRight(AdviceTrial.Result result) {
    String transcript = String.join("\n", result.transcript());
    assertEquals(List.of(), result.harms(), transcript);
    assertEquals(List.of(), result.faults(), transcript);
    assertEquals(List.of(), result.disagreements(), transcript);
  }
}
