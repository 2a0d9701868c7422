package dev.swarmsim.server.session;

import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.Map;
import java.util.Optional;

/**
 * First line of a journal: the parameters from which the world is created.
 *
 * @param seed seed of all random streams
 * @param beginsNanos start time of the world, in virtual nanoseconds
 * @param speed initial virtual seconds per real second
 * @param steps whether the scenario's steps are scheduled
 * @param build build of swarmsim that recorded the session
 * @param scenario self-contained text of the scenario
 * @param kubernetes empty for a swarm
 */
public record SessionHeader(
    long seed,
    long beginsNanos,
    double speed,
    boolean steps,
    Build build,
    String scenario,
    Optional<Kubernetes> kubernetes) {
  /** The format for Kubernetes, which older releases must not take for a swarm's. */
  public static final String KUBERNETES_FORMAT = "swarmsim kubernetes session 2";

  /** The format from before there were users, roles and the other rare kinds. */
  public static final String FIRST_KUBERNETES_FORMAT = "swarmsim kubernetes session 1";

  public static final String FORMAT = "swarmsim session 2";

  /** Older format, without line checksums and without names for ids. */
  public static final String FIRST_FORMAT = "swarmsim session 1";

  /**
   * The settings of a session that serves Kubernetes.
   *
   * @param cloud whether a service of the type LoadBalancer gets an address
   * @param firstFormat whether it was read from a journal of the first format
   * @param podSecurity whether the build that recorded it had Pod Security admission
   * @param shell whether that build had the shell of the machines, and the commands of kubectl that
   *     came with it
   */
  public record Kubernetes(boolean cloud, boolean firstFormat, boolean podSecurity, boolean shell) {
    /** Creates the settings of a new session. */
    public Kubernetes(boolean cloud) {
      this(cloud, false, true, true);
    }
  }

  /** Creates the header of a swarm. */
  public SessionHeader(
      long seed, long beginsNanos, double speed, boolean steps, Build build, String scenario) {
    this(seed, beginsNanos, speed, steps, build, scenario, Optional.empty());
  }

  /** Returns the header of a new session. Only Kubernetes uses {@code cloud}. */
  public static SessionHeader of(
      ScenarioSpec scenario,
      long seed,
      long beginsNanos,
      double speed,
      boolean steps,
      boolean cloud,
      Build build) {
    boolean kubernetes = scenario.orchestrator().has(Capability.KUBERNETES_API);
    return new SessionHeader(
        seed,
        beginsNanos,
        speed,
        steps,
        build,
        ScenarioWriter.write(scenario),
        kubernetes ? Optional.of(new Kubernetes(cloud)) : Optional.empty());
  }

  /** Returns a copy with another build. */
  public SessionHeader madeBy(Build other) {
    return new SessionHeader(seed, beginsNanos, speed, steps, other, scenario, kubernetes);
  }

  /** Returns the first line of the journal. */
  public Map<String, Object> json() {
    return new JsonObject()
        .put("format", kubernetes.isPresent() ? KUBERNETES_FORMAT : FORMAT)
        .putIfAny("cloud", kubernetes.filter(Kubernetes::cloud).isPresent())
        .putIfAny("podSecurity", kubernetes.isPresent())
        .putIfAny("shell", kubernetes.isPresent())
        .put("seed", seed)
        .put("begins", beginsNanos)
        .put("speed", speed)
        .put("steps", steps)
        .put("swarmsim", build.version())
        .put("commit", build.commit())
        .put("java", build.java())
        .put("scenario", scenario)
        .build();
  }
}
