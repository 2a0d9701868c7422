package dev.swarmsim.simulator.runner.planted;

import dev.swarmsim.raft.BrokenMembers;
import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.campaign.DefaultCampaign;
import dev.swarmsim.simulator.machine.raft.RaftMembers;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Settings;
import dev.swarmsim.simulator.swarm.LeaderLoops;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongFunction;

/**
 * A bug that the default campaign has to find.
 *
 * @param id by which the table names it
 * @param mutation what is done wrong
 * @param scenario the campaign; another if the bug is one of its settings
 * @param options plant it, if a seam leads there
 * @param source plants it where none does
 */
record CampaignBug(
    String id,
    String mutation,
    ScenarioSpec scenario,
    RunOptions options,
    Optional<SourceBug> source) {
  /** Read once: a reader tries out each kind of fault. */
  private static final ScenarioSpec CAMPAIGN = DefaultCampaign.scenario();

  /** Returns a trial that runs a seed with the bug and names the violated check, if any. */
  @SuppressWarnings("unchecked") // A class object knows no type arguments.
  LongFunction<String> planted() {
    return source.isPresent()
        ? source.get().plant(CampaignTrial.class, LongFunction.class)
        : new CampaignTrial(scenario, options);
  }

  /** Returns the shrinker for a failing run with the bug; see {@link CampaignShrinker}. */
  @SuppressWarnings("unchecked") // A class object knows no type arguments.
  BiFunction<Long, Long, List<String>> shrinker() {
    return source.isPresent()
        ? source.get().plant(CampaignShrinker.class, BiFunction.class)
        : new CampaignShrinker(scenario, options);
  }

  /** All bugs: first those of Raft, then those of the control loops. */
  static List<CampaignBug> all() {
    return List.of(
        raft("R01", "a vote is given though another has it", BrokenMembers.votingTwice()),
        raft(
            "R02",
            "a vote is given whatever log the candidate has",
            BrokenMembers.votingForStaleLogs()),
        raft(
            "R03",
            "what a majority has is committed, whatever its term",
            BrokenMembers.countingOldTerms()),
        raft("R04", "a promise leaves before it is durable", BrokenMembers.promisingTooEarly()),
        raft("R05", "a log is cut at every append", BrokenMembers.truncatingAlways()),
        raft(
            "R06",
            "an append attaches to any log that is long enough",
            BrokenMembers.attachingAnywhere()),
        raft("R07", "messages of older terms are acted upon", BrokenMembers.hearingOldTerms()),
        raft(
            "R08",
            "a leader counts itself for what is not on its disk",
            BrokenMembers.countingUnwritten()),
        raft(
            "R09",
            "a follower commits beyond what the append covered",
            BrokenMembers.committingAhead()),
        raft(
            "R10",
            "the membership is changed while the last change is not committed",
            BrokenMembers.changingHastily()),
        raft(
            "R11",
            "a leader without a quorum does not step down",
            BrokenMembers.neverSteppingDown()),
        raft(
            "R12",
            "an entry is committed when one member has it",
            BrokenMembers.committingWithoutQuorum()),
        halfRule(),
        swarm("S01", "a task that is to be restarted is forgotten", SwarmBugs.lostRestart()),
        swarm("S02", "a restart does not end the old task", SwarmBugs.restartWithoutEnd()),
        swarm(
            "S03",
            "slots are counted wrongly: each new task is for slot 1",
            SwarmBugs.wrongSlots()),
        swarm("S04", "a service that is scaled down keeps its tasks", SwarmBugs.noShrinking()),
        swarm(
            "S05",
            "a global task stays on a node that is drained or down",
            SwarmBugs.globalOnDrained()),
        swarm("S06", "a global service runs on managers only", SwarmBugs.globalForgetsWorkers()),
        swarm("S07", "the scheduler forgets reservations and ports", SwarmBugs.allOnOneNode()),
        swarm("S08", "the scheduler assigns tasks without a node", SwarmBugs.noNode()),
        swarm("S09", "the scheduler sets back what runs already", SwarmBugs.takingBack()),
        swarm("S10", "the allocator gives one port to all services", SwarmBugs.portTwice()),
        swarm("S11", "two tasks get one address", SwarmBugs.addressTwice()),
        swarm("S12", "new tasks skip the allocator", SwarmBugs.skippingAllocator()),
        swarm("S13", "tasks are made for a service that does not exist", SwarmBugs.serviceGone()),
        swarm("S14", "a slot keeps one ended task too many", SwarmBugs.longHistory()),
        swarm("S15", "ended tasks are never removed", SwarmBugs.noReaping()),
        source(
            "T01",
            "a node is taken for dead after one missed heartbeat instead of three",
            "dispatcher.Liveness",
            "int GRACE_FACTOR = 3;",
            "int GRACE_FACTOR = 1;"),
        source(
            "T02",
            "heartbeats of a stale session are accepted",
            "dispatcher.AgentSessions",
            "return session.id().equals(sessionId)",
            "return !session.id().isEmpty()"),
        source(
            "T03",
            "a new leader forgets tasks that wait for their restart",
            "orchestrator.RestartSupervisor",
            "if (task.getDesiredState() == TaskState.PREPARED",
            "if (task.getDesiredState() == TaskState.REMOVE"),
        source(
            "T04",
            "tasks of a node that is down or drained stay there",
            "orchestrator.ReplicatedServices",
            "if (Tasks.isLost(event.after())) {",
            "if (event.after().isEmpty()) {"),
        source(
            "T05",
            "what becomes of a task while a report is under way is never reported",
            "agent.StatusReporter",
            "sent.forEach(pending::remove);",
            "pending.clear();"));
  }

  static CampaignBug get(String id) {
    return all().stream().filter(bug -> bug.id().equals(id)).findFirst().orElseThrow();
  }

  private static CampaignBug raft(String id, String mutation, RaftMembers members) {
    return planted(id, mutation, RunOptions.DEFAULT.withMembers(members));
  }

  private static CampaignBug swarm(String id, String mutation, SwarmBug bug) {
    return planted(id, mutation, RunOptions.DEFAULT.with(new LeaderLoops(bug.loops())));
  }

  private static CampaignBug planted(String id, String mutation, RunOptions options) {
    return new CampaignBug(id, mutation, CAMPAIGN, options, Optional.empty());
  }

  private static CampaignBug source(
      String id, String mutation, String name, String right, String wrong) {
    var bug = new SourceBug("scheduler", "dev.swarmsim.scheduler." + name, right, wrong);
    return new CampaignBug(id, mutation, CAMPAIGN, RunOptions.DEFAULT, Optional.of(bug));
  }

  private static CampaignBug halfRule() {
    Settings settings = CAMPAIGN.settings();
    ScenarioSpec half =
        CAMPAIGN
            .but()
            .settings(
                new Settings(
                    settings.raft().withQuorumRule(QuorumRule.HALF),
                    settings.snapshotEvery(),
                    settings.heartbeatNanos(),
                    settings.taskHistory()))
            .build();
    return new CampaignBug(
        "R13", "a quorum is (N+1)/2 in integers", half, RunOptions.DEFAULT, Optional.empty());
  }
}
