package dev.swarmsim.simulator.scenario;

import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The behaviour of a simulated container. Times are virtual nanoseconds, counted from the start of
 * the scenario or of the container, as documented for each part.
 *
 * @param image how its image is pulled
 * @param creation failures to create it, which reject the task
 * @param start how long from the container's creation until it runs
 * @param starting failures to start it, which fail the task
 * @param stop how it reacts to a stop request
 * @param exits ways to exit on its own, chosen at random; with the remaining probability it keeps
 *     running
 * @param memory its memory growth; empty if negligible
 * @param health its health check results; empty if the service's command decides
 * @param logs its output
 */
public record Behaviour(
    Image image,
    Failure creation,
    Distribution start,
    Failure starting,
    Stop stop,
    List<Exit> exits,
    Optional<Memory> memory,
    Optional<Health> health,
    List<Log> logs) {
  public Behaviour {
    exits = List.copyOf(exits);
    logs = List.copyOf(logs);
  }

  /**
   * Returns the default, a server: 1 s to pull, 0.2 s plus a mean of 0.1 s to start, 0.1 s to stop.
   */
  public static Behaviour standard() {
    return new Behaviour(
        new Image(false, new Distribution.Fixed(1_000_000_000L), Failure.NEVER),
        Failure.NEVER,
        new Distribution.Exponential(200_000_000L, 100_000_000L),
        Failure.NEVER,
        new Stop(new Distribution.Fixed(100_000_000L), Optional.empty(), new Distribution.Fixed(0)),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        List.of());
  }

  /** Returns the standard behaviour, for an image that no registry has. */
  public static Behaviour missing() {
    return standard().with(true, List.of(), Optional.empty());
  }

  /**
   * Returns the standard behaviour, for a container that always exits some time after its start.
   */
  public static Behaviour exiting(long afterNanos, int code) {
    var exit = new Exit(new Distribution.Fixed(afterNanos), code, 1, Long.MAX_VALUE);
    return standard().with(false, List.of(exit), Optional.empty());
  }

  /** Returns the standard behaviour, for a container whose health checks always fail. */
  public static Behaviour unhealthy() {
    return standard().with(false, List.of(), Optional.of(Health.bad()));
  }

  private Behaviour with(boolean missing, List<Exit> ends, Optional<Health> probes) {
    return new Behaviour(
        new Image(missing, image.pull(), image.pulling()),
        creation,
        start,
        starting,
        stop,
        ends,
        memory,
        probes,
        logs);
  }

  /**
   * Pull behaviour of an image. Each node pulls it once, for its first container.
   *
   * @param missing whether no registry has it
   * @param pull the duration of a pull
   * @param pulling pull failures; nodes that have the image are unaffected
   */
  public record Image(boolean missing, Distribution pull, Failure pulling) {}

  /**
   * A failure that can occur on each attempt.
   *
   * @param chance the probability per attempt, 0 to 1
   * @param untilNanos attempts after this scenario time succeed
   * @param error the error message; empty for the Engine's usual one
   */
  public record Failure(double chance, long untilNanos, Optional<String> error) {
    /** Never fails. */
    public static final Failure NEVER = new Failure(0, 0, Optional.empty());

    /** Draws whether an attempt at this time fails. */
    public boolean happens(long nowNanos, RandomGenerator random) {
      return chance > 0 && nowNanos <= untilNanos && random.nextDouble() < chance;
    }
  }

  /**
   * A container's reaction to a stop request.
   *
   * @param takes the time to exit; after the grace period it is killed
   * @param ignored whether it ignores SIGTERM; empty if its command decides
   * @param killing the time from SIGKILL until the Engine has cleaned up
   */
  public record Stop(Distribution takes, Optional<Boolean> ignored, Distribution killing) {}

  /**
   * One way for a container to exit on its own.
   *
   * @param after how long it runs first
   * @param code its exit code, 0 to 255
   * @param chance the probability per container, 0 to 1
   * @param untilNanos containers started after this scenario time do not exit this way
   */
  public record Exit(Distribution after, int code, double chance, long untilNanos) {}

  /**
   * Stepwise memory growth. The container is killed at its limit, or if it is the largest when its
   * node's memory is full.
   *
   * @param startsBytes the initial usage
   * @param growsBytes the growth per step, 0 or more
   * @param every the time between two steps, drawn once for each container
   */
  public record Memory(long startsBytes, long growsBytes, Distribution every) {}

  /**
   * Health check results, with times counted from the container's start.
   *
   * @param healthyAfter probes fail before this time
   * @param unhealthyAfter probes fail from this time on; empty for never
   * @param fails the probability that any other probe fails, 0 to 1
   * @param takes how long a probe takes; one longer than the check's timeout fails
   */
  public record Health(
      Distribution healthyAfter,
      Optional<Distribution> unhealthyAfter,
      double fails,
      Distribution takes) {
    /** Returns a check whose probes succeed immediately. */
    public static Health good() {
      return new Health(new Distribution.Fixed(0), Optional.empty(), 0, new Distribution.Fixed(0));
    }

    /** Returns a check whose probes always fail. */
    public static Health bad() {
      return new Health(new Distribution.Fixed(0), Optional.empty(), 1, new Distribution.Fixed(0));
    }
  }

  /**
   * Lines that a container prints.
   *
   * @param line the text; <code>{n}</code> is replaced with the line number, from 1
   * @param every the time between two lines, the first one included; empty for one line at the
   *     start
   */
  public record Log(String line, Optional<Distribution> every) {}
}
