package dev.swarmsim.simulator.runner.planted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.campaign.DefaultCampaign;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The campaign for etcd finds bugs that are planted in its changes of members, and in restores. */
@Tag("slow")
class PlantedEtcdBugTest {
  private static final long FIRST_SEED = Long.getLong("swarmsim.seed", 0);
  private static final int SEEDS = 80;

  static Stream<Arguments> bugs() {
    return Stream.of(
        bug(
            "a removed member keeps its vote",
            "members-agree",
            "MemberUpkeep",
            "return Optional.of(new MembershipChange.Remove(known.id()));",
            "return Optional.empty();"),
        bug(
            "a snapshot of Raft lacks the removed members",
            "members-agree",
            "EtcdState",
            "table.encode();",
            "new MemberTable(table.members(), java.util.List.of()).encode();"),
        bug(
            "a forced cluster keeps entries that were not committed",
            "stores-agree",
            "DataDirectory",
            "if (entry.index() > commit) {",
            "if (entry.index() < 0) {"),
        bug(
            "a forced cluster ignores its snapshot",
            "stores-agree",
            "DataDirectory",
            ".map(one -> EtcdState.decode(one.data()))",
            ".map(one -> group.firstState())"));
  }

  private static Arguments bug(String what, String check, String name, String right, String wrong) {
    return Arguments.of(
        what,
        check,
        new SourceBug("simulator/kube", "dev.swarmsim.simulator.kube.etcd." + name, right, wrong));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("bugs")
  @SuppressWarnings("unchecked") // A class object knows no type arguments.
  void bugIsFoundByItsCheck(String what, String check, SourceBug bug) {
    LongFunction<String> trial = bug.plant(KubeCampaignTrial.OfEtcd.class, LongFunction.class);

    String failed =
        LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS)
            .mapToObj(trial)
            .filter(name -> !name.isEmpty())
            .findFirst()
            .orElse("none");

    assertTrue(failed.contains(check), () -> what + ": the check that failed is " + failed);
  }

  static LongStream firstSeeds() {
    return LongStream.range(FIRST_SEED, FIRST_SEED + 20);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("firstSeeds")
  void firstSeedsPassWithoutABug(long seed) throws ScenarioException {
    assertEquals("", new KubeCampaignTrial.OfEtcd().apply(seed), "seed " + seed);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("firstSeeds")
  void firstSeedsPassOnStaticPods(long seed) throws ScenarioException {
    String campaign = DefaultCampaign.named(DefaultCampaign.KUBEADM).orElseThrow();

    assertTrue(campaign.contains("static-pods: true"));
    assertEquals("", new KubeCampaignTrial(campaign).apply(seed), "seed " + seed);
  }
}
