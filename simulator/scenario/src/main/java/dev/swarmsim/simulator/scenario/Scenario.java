package dev.swarmsim.simulator.scenario;

import java.util.List;
import java.util.Optional;

/**
 * A parsed scenario: a cluster, its steps, and the expectations. The same seed and program version
 * always give the same run. Its successor is {@link ScenarioSpec}.
 *
 * @param name short, as in {@code quorum-loss}
 * @param about what it shows, in a sentence or two; may be empty
 * @param seed the seed of all random streams, unless the run overrides it
 * @param campaignSeeds the default seeds of a campaign
 * @param endsNanos how long it lasts, in virtual nanoseconds
 * @param cluster the machines
 * @param settings Raft and swarm settings
 * @param network the network between machines
 * @param disk the machines' disks
 * @param clocks the machines' clocks
 * @param containers container behaviour
 * @param files files that docker commands can open
 * @param workload clients that read and write
 * @param steps commands and faults, ordered by time, then by position in the file
 * @param swarm random faults and commands for each seed
 * @param liveness how the swarm must recover at the end
 * @param expect checks and conditions
 * @param verdict the expected outcome
 * @param limits when a run is aborted
 */
public record Scenario(
    String name,
    String about,
    long seed,
    Optional<SeedRange> campaignSeeds,
    long endsNanos,
    ClusterPlan cluster,
    Settings settings,
    NetworkModel network,
    DiskModel disk,
    ClockModel clocks,
    Behaviours containers,
    ScenarioFiles files,
    List<ClientsPlan> workload,
    List<Step> steps,
    Optional<SwarmPlan> swarm,
    Optional<LivenessPlan> liveness,
    Expectations expect,
    ExpectedVerdict verdict,
    Limits limits) {
  /** The seed of a file without {@code seed:}. */
  public static final long DEFAULT_SEED = ScenarioSpec.DEFAULT_SEED;

  public Scenario {
    workload = List.copyOf(workload);
    steps = new StepsWithProvisos(steps, StepsWithProvisos.provisosOf(steps));
  }

  /** Returns a builder for a scenario on this cluster, with defaults and no steps. */
  public static ScenarioBuilder on(ClusterPlan cluster, String name) {
    return new ScenarioBuilder(ScenarioSpec.on(cluster.toLayout(), name));
  }

  /** Returns a builder initialized from this scenario. */
  public ScenarioBuilder but() {
    return new ScenarioBuilder(toSpec().but());
  }

  /** Returns what runs on the machines. */
  public Orchestrator orchestrator() {
    return cluster.orchestrator();
  }

  /**
   * Returns the machines, containers and steps of this scenario under an orchestrator. If that is
   * another one, the settings, random choices and expectations are left out.
   */
  public Scenario runBy(Orchestrator other) {
    return of(toSpec().runBy(other.toProfile()));
  }

  /** Returns the latest time that the scenario mentions, in virtual nanoseconds from the start. */
  public long lastMentionedNanos() {
    return toSpec().lastMentionedNanos();
  }

  /** Returns the same scenario as its successor. */
  public ScenarioSpec toSpec() {
    return ScenarioSpec.on(cluster.toLayout(), name)
        .about(about)
        .seed(seed)
        .campaignSeeds(campaignSeeds)
        .endsNanos(endsNanos)
        .settings(settings)
        .network(network)
        .disk(disk)
        .clocks(clocks)
        .containers(containers.toContainerBehaviours())
        .files(files)
        .workload(workload)
        .steps(steps)
        .swarm(swarm)
        .liveness(liveness)
        .expect(expect)
        .verdict(verdict)
        .limits(limits)
        .provisos(StepsWithProvisos.provisosOf(steps))
        .build();
  }

  /**
   * Converts a successor back, for the methods that have always returned this record.
   *
   * <p>Internal: not a supported API.
   *
   * @throws IllegalArgumentException if its orchestrator is not built in, or if the record cannot
   *     hold one of its keys
   */
  public static Scenario of(ScenarioSpec spec) {
    if (spec.exercise().isPresent()) {
      throw new IllegalArgumentException("a scenario with an exercise needs ScenarioSpec");
    }
    if (!spec.seen().isEmpty() || spec.replay().isPresent() || spec.servedNanos().isPresent()) {
      throw new IllegalArgumentException(
          "a Scenario cannot hold the keys replay, seen and served; read the file as a"
              + " ScenarioSpec");
    }
    return new Scenario(
        spec.name(),
        spec.about(),
        spec.seed(),
        spec.campaignSeeds(),
        spec.endsNanos(),
        ClusterPlan.of(spec.cluster()),
        spec.settings(),
        spec.network(),
        spec.disk(),
        spec.clocks(),
        Behaviours.of(spec.containers()),
        spec.files(),
        spec.workload(),
        new StepsWithProvisos(spec.steps(), spec.provisos()),
        spec.swarm(),
        spec.liveness(),
        spec.expect(),
        spec.verdict(),
        spec.limits());
  }
}
