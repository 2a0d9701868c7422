package dev.swarmsim.simulator.scenario;

import java.util.List;
import java.util.Optional;

/**
 * A parsed scenario: a cluster, its steps, and the expectations. The same seed and program version
 * always give the same run.
 */
public final class ScenarioSpec {
  /** The seed of a file without {@code seed:}. */
  public static final long DEFAULT_SEED = 42;

  private final String name;
  private final String about;
  private final long seed;
  private final Optional<Long> servedNanos;
  private final Optional<SeedRange> campaignSeeds;
  private final long endsNanos;
  private final ClusterLayout cluster;
  private final Settings settings;
  private final NetworkModel network;
  private final DiskModel disk;
  private final ClockModel clocks;
  private final ContainerBehaviours containers;
  private final ScenarioFiles files;
  private final List<ClientsPlan> workload;
  private final List<Step> steps;
  private final Optional<SwarmPlan> swarm;
  private final Optional<LivenessPlan> liveness;
  private final Expectations expect;
  private final List<SeenEffect> seen;
  private final Optional<ReplayPlan> replay;
  private final ExpectedVerdict verdict;
  private final Limits limits;
  private final Optional<Exercise> exercise;
  private final ScenarioEnd end;

  private ScenarioSpec(Builder from) {
    name = from.name;
    about = from.about;
    seed = from.seed;
    servedNanos = from.servedNanos;
    campaignSeeds = from.campaignSeeds;
    endsNanos = from.endsNanos;
    cluster = from.cluster;
    settings = from.settings;
    network = from.network;
    disk = from.disk;
    clocks = from.clocks;
    containers = from.containers;
    files = from.files;
    workload = from.workload;
    steps = from.steps;
    swarm = from.swarm;
    liveness = from.liveness;
    expect =
        from.expect.withClaims(
            from.expect.claims().stream().map(claim -> claim.among(from.steps)).toList());
    seen = from.seen;
    replay = from.replay;
    verdict = from.verdict;
    limits = from.limits;
    exercise = from.exercise;
    end = from.end;
  }

  /** Returns a builder for a scenario on this cluster, with defaults and no steps. */
  public static Builder on(ClusterLayout cluster, String name) {
    return new Builder().cluster(cluster).name(name);
  }

  /** Returns a builder initialized from this scenario. */
  public Builder but() {
    return new Builder(this);
  }

  /** Returns its short name, such as {@code quorum-loss}. */
  public String name() {
    return name;
  }

  /** Returns what it shows, in a sentence or two; may be empty. */
  public String about() {
    return about;
  }

  /** Returns the seed of all random streams, unless the run overrides it. */
  public long seed() {
    return seed;
  }

  /** Returns the virtual time at which the served cluster booted whose session this repeats. */
  public Optional<Long> servedNanos() {
    return servedNanos;
  }

  /** Returns the default seeds of a campaign. */
  public Optional<SeedRange> campaignSeeds() {
    return campaignSeeds;
  }

  /** Returns how long it lasts, in virtual nanoseconds. Without {@code ends:}, a run may go on. */
  public long endsNanos() {
    return endsNanos;
  }

  /** Returns the machines and their orchestrator. */
  public ClusterLayout cluster() {
    return cluster;
  }

  /** Returns the settings of Raft and of the orchestrator. */
  public Settings settings() {
    return settings;
  }

  /** Returns the network between machines. */
  public NetworkModel network() {
    return network;
  }

  /** Returns the machines' disks. */
  public DiskModel disk() {
    return disk;
  }

  /** Returns the machines' clocks. */
  public ClockModel clocks() {
    return clocks;
  }

  /** Returns how containers behave. */
  public ContainerBehaviours containers() {
    return containers;
  }

  /** Returns the files that commands can open. */
  public ScenarioFiles files() {
    return files;
  }

  /** Returns the simulated clients that read and write. */
  public List<ClientsPlan> workload() {
    return workload;
  }

  /** Returns the commands and faults, ordered by time, then by position in the file. */
  public List<Step> steps() {
    return steps;
  }

  /** Returns the random faults and commands for each seed. */
  public Optional<SwarmPlan> swarm() {
    return swarm;
  }

  /** Returns how the cluster must recover at the end. */
  public Optional<LivenessPlan> liveness() {
    return liveness;
  }

  /** Returns the checks and conditions. */
  public Expectations expect() {
    return expect;
  }

  /** Returns the expectations that come from a real cluster. */
  public List<SeenEffect> seen() {
    return seen;
  }

  /** Returns what is known of the outage that it replays; empty without {@code replay: true}. */
  public Optional<ReplayPlan> replay() {
    return replay;
  }

  /** Returns the entries of {@code seen} that are events. */
  public List<SeenEvent> seenEvents() {
    return replay.map(ReplayPlan::events).orElse(List.of());
  }

  /** Returns the expected outcome. */
  public ExpectedVerdict verdict() {
    return verdict;
  }

  /** Returns when a run is aborted. */
  public Limits limits() {
    return limits;
  }

  /** Returns what a student has to do after the steps. */
  public Optional<Exercise> exercise() {
    return exercise;
  }

  /** Returns all goals of its exercise. */
  public List<Goal> goals() {
    return exercise.map(Exercise::goals).orElse(List.of());
  }

  /** Returns this scenario with another exercise, and with the end that this needs. */
  public ScenarioSpec with(Exercise other) {
    Builder builder = but();
    builder.exercise = Optional.of(other);
    return builder.endsNanos(builder.build().standardEndNanos()).build();
  }

  /** Returns whether a run may continue after {@link #endsNanos}. */
  public ScenarioEnd end() {
    return end;
  }

  /** Returns what runs on the machines. */
  public OrchestratorProfile orchestrator() {
    return cluster.orchestrator();
  }

  /**
   * Returns the machines, containers and steps of this scenario under an orchestrator. If that is
   * another one, the settings, random choices and expectations are left out.
   */
  public ScenarioSpec runBy(OrchestratorProfile other) {
    if (other.equals(orchestrator())) {
      return this;
    }
    return on(cluster.runBy(other), name)
        .about(about)
        .seed(seed)
        .endsNanos(endsNanos)
        .settings(settings.withoutTuning())
        .network(network)
        .disk(disk)
        .clocks(clocks)
        .containers(containers)
        .files(files)
        .steps(
            steps.stream()
                .map(step -> step.doing(ActionTargets.named(step.action(), other::nodeName)))
                .toList())
        .limits(limits)
        .build();
  }

  /** Returns the latest time that the scenario mentions, in virtual nanoseconds from the start. */
  public long lastMentionedNanos() {
    return ScenarioTimes.lastMentionedNanos(this);
  }

  /** Returns the earliest end of a scenario without {@code ends:}, in virtual nanoseconds. */
  public long standardEndNanos() {
    return ScenarioTimes.standardEndNanos(this);
  }

  private List<Object> fields() {
    return List.of(
        name,
        about,
        seed,
        servedNanos,
        campaignSeeds,
        endsNanos,
        cluster,
        settings,
        network,
        disk,
        clocks,
        containers,
        files,
        workload,
        steps,
        swarm,
        liveness,
        expect,
        seen,
        replay,
        verdict,
        limits,
        exercise,
        end);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ScenarioSpec that && fields().equals(that.fields());
  }

  @Override
  public int hashCode() {
    return fields().hashCode();
  }

  @Override
  public String toString() {
    return "ScenarioSpec" + fields();
  }

  /** Builder for a {@link ScenarioSpec}. */
  public static final class Builder {
    private String name;
    private String about = "";
    private long seed = ScenarioSpec.DEFAULT_SEED;
    private Optional<SeedRange> campaignSeeds = Optional.empty();
    private Optional<Long> servedNanos = Optional.empty();
    private long endsNanos = 0;
    private ClusterLayout cluster;
    private Settings settings = Settings.docker();
    private NetworkModel network = NetworkModel.standard();
    private DiskModel disk = DiskModel.standard();
    private ClockModel clocks = ClockModel.EXACT;
    private ContainerBehaviours containers = ContainerBehaviours.standard();
    private ScenarioFiles files = ScenarioFiles.NONE;
    private List<ClientsPlan> workload = List.of();
    private List<Step> steps = List.of();
    private Optional<SwarmPlan> swarm = Optional.empty();
    private Optional<LivenessPlan> liveness = Optional.empty();
    private Expectations expect = Expectations.none();
    private List<SeenEffect> seen = List.of();
    private Optional<ReplayPlan> replay = Optional.empty();
    private ExpectedVerdict verdict = new ExpectedVerdict.Holds();
    private Limits limits = Limits.STANDARD;
    private Optional<Exercise> exercise = Optional.empty();
    private ScenarioEnd end = ScenarioEnd.BY_TIME;

    private Builder() {}

    private Builder(ScenarioSpec from) {
      name = from.name;
      about = from.about;
      seed = from.seed;
      servedNanos = from.servedNanos;
      campaignSeeds = from.campaignSeeds;
      endsNanos = from.endsNanos;
      cluster = from.cluster;
      settings = from.settings;
      network = from.network;
      disk = from.disk;
      clocks = from.clocks;
      containers = from.containers;
      files = from.files;
      workload = from.workload;
      steps = from.steps;
      swarm = from.swarm;
      liveness = from.liveness;
      expect = from.expect;
      seen = from.seen;
      replay = from.replay;
      verdict = from.verdict;
      limits = from.limits;
      exercise = from.exercise;
      end = from.end;
    }

    /** Builds the scenario. */
    public ScenarioSpec build() {
      return new ScenarioSpec(this);
    }

    /** Sets {@link ScenarioSpec#name()}. */
    public Builder name(String value) {
      name = value;
      return this;
    }

    /** Sets {@link ScenarioSpec#about()}. */
    public Builder about(String value) {
      about = value;
      return this;
    }

    /** Sets {@link ScenarioSpec#seed()}. */
    public Builder seed(long value) {
      seed = value;
      return this;
    }

    /** Sets {@link ScenarioSpec#servedNanos()}. */
    public Builder servedNanos(Optional<Long> value) {
      servedNanos = value;
      return this;
    }

    /** Sets {@link ScenarioSpec#campaignSeeds()}. */
    public Builder campaignSeeds(Optional<SeedRange> value) {
      campaignSeeds = value;
      return this;
    }

    /** Sets {@link ScenarioSpec#endsNanos()}. */
    public Builder endsNanos(long value) {
      endsNanos = value;
      return this;
    }

    /** Sets {@link ScenarioSpec#cluster()}. */
    public Builder cluster(ClusterLayout value) {
      cluster = value;
      return this;
    }

    /** Sets {@link ScenarioSpec#settings()}. */
    public Builder settings(Settings value) {
      settings = value;
      return this;
    }

    /** Sets {@link ScenarioSpec#network()}. */
    public Builder network(NetworkModel value) {
      network = value;
      return this;
    }

    /** Sets {@link ScenarioSpec#disk()}. */
    public Builder disk(DiskModel value) {
      disk = value;
      return this;
    }

    /** Sets {@link ScenarioSpec#clocks()}. */
    public Builder clocks(ClockModel value) {
      clocks = value;
      return this;
    }

    /** Sets {@link ScenarioSpec#containers()}. */
    public Builder containers(ContainerBehaviours value) {
      containers = value;
      return this;
    }

    /** Sets {@link ScenarioSpec#files()}. */
    public Builder files(ScenarioFiles value) {
      files = value;
      return this;
    }

    /** Sets {@link ScenarioSpec#workload()}. */
    public Builder workload(List<ClientsPlan> value) {
      workload = List.copyOf(value);
      return this;
    }

    /** Sets {@link ScenarioSpec#steps()}. */
    public Builder steps(List<Step> value) {
      steps = List.copyOf(value);
      return this;
    }

    /** Sets {@link ScenarioSpec#swarm()}. */
    public Builder swarm(Optional<SwarmPlan> value) {
      swarm = value;
      return this;
    }

    /** Sets {@link ScenarioSpec#liveness()}. */
    public Builder liveness(Optional<LivenessPlan> value) {
      liveness = value;
      return this;
    }

    /** Replaces all expectations, also those of {@link ScenarioSpec#seen()}. */
    public Builder expect(Expectations value) {
      expect = value;
      seen = List.of();
      replay = Optional.empty();
      return this;
    }

    /** Sets {@link ScenarioSpec#seen()}. */
    public Builder seen(List<SeenEffect> value) {
      seen = List.copyOf(value);
      return this;
    }

    /** Call it after {@link #expect}, which removes it. */
    public Builder replay(Optional<ReplayPlan> value) {
      replay = value;
      return this;
    }

    /** Sets {@link ScenarioSpec#verdict()}. */
    public Builder verdict(ExpectedVerdict value) {
      verdict = value;
      return this;
    }

    /** Sets {@link ScenarioSpec#limits()}. */
    public Builder limits(Limits value) {
      limits = value;
      return this;
    }

    /** Sets {@link ScenarioSpec#end()}. */
    public Builder end(ScenarioEnd value) {
      end = value;
      return this;
    }
  }
}
