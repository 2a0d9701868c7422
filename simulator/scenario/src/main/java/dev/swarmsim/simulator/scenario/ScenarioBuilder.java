package dev.swarmsim.simulator.scenario;

import java.util.List;
import java.util.Optional;

/** Builder for a {@link Scenario}, which documents each property. */
public final class ScenarioBuilder {
  private final ScenarioSpec.Builder spec;

  ScenarioBuilder(ScenarioSpec.Builder spec) {
    this.spec = spec;
  }

  /** Builds the scenario. */
  public Scenario build() {
    return Scenario.of(spec.build());
  }

  /** Sets {@link Scenario#name}. */
  public ScenarioBuilder name(String value) {
    spec.name(value);
    return this;
  }

  /** Sets {@link Scenario#about}. */
  public ScenarioBuilder about(String value) {
    spec.about(value);
    return this;
  }

  /** Sets {@link Scenario#seed}. */
  public ScenarioBuilder seed(long value) {
    spec.seed(value);
    return this;
  }

  /** Sets {@link Scenario#campaignSeeds}. */
  public ScenarioBuilder campaignSeeds(Optional<SeedRange> value) {
    spec.campaignSeeds(value);
    return this;
  }

  /** Sets {@link Scenario#endsNanos}. */
  public ScenarioBuilder endsNanos(long value) {
    spec.endsNanos(value);
    return this;
  }

  /** Sets {@link Scenario#cluster}. */
  public ScenarioBuilder cluster(ClusterPlan value) {
    spec.cluster(value.toLayout());
    return this;
  }

  /** Sets {@link Scenario#settings}. */
  public ScenarioBuilder settings(Settings value) {
    spec.settings(value);
    return this;
  }

  /** Sets {@link Scenario#network}. */
  public ScenarioBuilder network(NetworkModel value) {
    spec.network(value);
    return this;
  }

  /** Sets {@link Scenario#disk}. */
  public ScenarioBuilder disk(DiskModel value) {
    spec.disk(value);
    return this;
  }

  /** Sets {@link Scenario#clocks}. */
  public ScenarioBuilder clocks(ClockModel value) {
    spec.clocks(value);
    return this;
  }

  /** Sets {@link Scenario#containers}. */
  public ScenarioBuilder containers(Behaviours value) {
    spec.containers(value.toContainerBehaviours());
    return this;
  }

  /** Sets {@link Scenario#files}. */
  public ScenarioBuilder files(ScenarioFiles value) {
    spec.files(value);
    return this;
  }

  /** Sets {@link Scenario#workload}. */
  public ScenarioBuilder workload(List<ClientsPlan> value) {
    spec.workload(value);
    return this;
  }

  /** Sets {@link Scenario#steps}. */
  public ScenarioBuilder steps(List<Step> value) {
    spec.steps(value);
    return this;
  }

  /** Sets {@link Scenario#swarm}. */
  public ScenarioBuilder swarm(Optional<SwarmPlan> value) {
    spec.swarm(value);
    return this;
  }

  /** Sets {@link Scenario#liveness}. */
  public ScenarioBuilder liveness(Optional<LivenessPlan> value) {
    spec.liveness(value);
    return this;
  }

  /** Sets {@link Scenario#expect}. */
  public ScenarioBuilder expect(Expectations value) {
    spec.expect(value);
    return this;
  }

  /** Sets {@link Scenario#verdict}. */
  public ScenarioBuilder verdict(ExpectedVerdict value) {
    spec.verdict(value);
    return this;
  }

  /** Sets {@link Scenario#limits}. */
  public ScenarioBuilder limits(Limits value) {
    spec.limits(value);
    return this;
  }
}
