package dev.swarmsim.simulator.runner.planted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.campaign.DefaultCampaign;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The campaign for a swarm's managers finds bugs that are planted in their joins. */
@Tag("slow")
class PlantedJoinBugTest {
  private static final long FIRST_SEED = Long.getLong("swarmsim.seed", 0);
  private static final int SEEDS = 1_000;
  private static final String RAFT_MESSAGE = "case NodeMessage.Raft(var envelope) -> {";

  /** A joining node takes its id from the first Raft message, which may be for a dead member. */
  private static final String GUESS =
      """
      if (membership.isJoiningRaft()) {
        SavedNode node = machine.saved().get();
        membership.roleChanged(NodeSpec.Role.WORKER); // cancels the call
        String group = world.groups().of(envelope.to());
        machine.saved(Optional.of(node.withMember(envelope.to().value(), group)));
        var opener = new dev.swarmsim.simulator.swarm.world.manager.MemberOpener(this);
        setManager(Optional.of(new Manager(this, opener.resume(envelope.to(), group))));
        manager.get().start();
        world.changed();
      }
      """;

  /** Returns the check that fails for a seed; empty if none does. */
  public static final class Trial extends KubeCampaignTrial {
    public Trial() throws ScenarioException {
      super(DefaultCampaign.named(DefaultCampaign.MANAGERS).orElseThrow());
    }
  }

  @Test
  @SuppressWarnings("unchecked") // A class object knows no type arguments.
  void guessedRaftIdIsFoundByItsCheck() {
    LongFunction<String> trial =
        new SourceBug(
                "simulator/swarm",
                "dev.swarmsim.simulator.swarm.world.daemon.Daemon",
                RAFT_MESSAGE,
                RAFT_MESSAGE + GUESS)
            .plant(Trial.class, LongFunction.class);

    assertTrue(
        LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS)
            .mapToObj(trial)
            .anyMatch("always own-member"::equals));
  }

  static LongStream firstSeeds() {
    return LongStream.range(FIRST_SEED, FIRST_SEED + 40);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("firstSeeds")
  void firstSeedsPassWithoutABug(long seed) throws ScenarioException {
    assertEquals("", new Trial().apply(seed), "seed " + seed);
  }
}
