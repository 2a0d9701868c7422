package dev.swarmsim.testkit;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.campaign.Shard;
import dev.swarmsim.simulator.campaign.StopRules;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.sweep.Program;
import dev.swarmsim.sweep.Sweep;
import dev.swarmsim.sweep.SweepException;
import dev.swarmsim.sweep.SweepResult;
import dev.swarmsim.sweep.SweepSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * {@code sweep} for tests: tries each fault at each request of a lambda. The methods that set an
 * option change this instance.
 */
public final class ClientSweep {
  /**
   * The code under test. Like a process, each call must begin without state and create its own
   * client. Calls run concurrently.
   *
   * <p>A script returns, and is called again if it throws. A controller blocks until its thread is
   * interrupted, and must then stop all that it has started.
   */
  @FunctionalInterface
  public interface Client {
    void run(Target cluster) throws Exception;
  }

  /** The cluster of one call. Its address stops responding when the call is killed. */
  public static final class Target {
    private final Program.Address address;

    Target(Program.Address address) {
      this.address = address;
    }

    /** Returns the {@code DOCKER_HOST} of a swarm, such as {@code tcp://127.0.0.1:40123}. */
    public String dockerHost() {
      return address
          .dockerHost()
          .orElseThrow(
              () -> new IllegalStateException("this cluster is Kubernetes; use kubeconfig()"));
    }

    /** Returns the kubeconfig of a Kubernetes cluster. */
    public Path kubeconfig() {
      return address
          .kubeconfig()
          .orElseThrow(
              () -> new IllegalStateException("this cluster is a swarm; use dockerHost()"));
    }
  }

  private final ScenarioSpec scenario;
  private final List<String> ignored = new ArrayList<>();
  private long patienceNanos = SweepSettings.DEFAULT_PATIENCE_NANOS;
  private long timeoutNanos = SweepSettings.DEFAULT_TIMEOUT_NANOS;
  private boolean script;
  private Optional<String> account = Optional.empty();
  private String trials = "*";
  private int jobs = SweepSettings.defaultJobs();

  private ClientSweep(ScenarioSpec scenario) {
    this.scenario = scenario;
  }

  /** Returns a sweep on the cluster of a scenario, with its steps and expectations. */
  public static ClientSweep of(ScenarioSpec scenario) {
    return new ClientSweep(scenario);
  }

  /**
   * Like {@link #of(ScenarioSpec)}, from the text of a scenario file.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  public static ClientSweep of(String yaml) {
    try {
      return of(ScenarioRunner.reader().read("scenario", yaml));
    } catch (ScenarioException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  /** Runs only the trials of this name, in which {@code *} stands for any text. */
  public ClientSweep trial(String name) {
    trials = name;
    return this;
  }

  /**
   * Leaves an object, a field or a kind of difference out of the comparison, such as {@code
   * website/shop:status.attempts} or {@code job/check:rerun}.
   */
  public ClientSweep ignore(String pattern) {
    ignored.add(pattern);
    return this;
  }

  /**
   * Runs the client as a service account, given as {@code NAMESPACE/NAME}. The steps at 0s must
   * create it.
   */
  public ClientSweep as(String serviceAccount) {
    account = Optional.of(serviceAccount);
    return this;
  }

  /** Sets the longest pause of the client before it acts or retries; the default is 3 s. */
  public ClientSweep patience(Duration time) {
    patienceNanos = positive(time.toNanos());
    return this;
  }

  /**
   * Sets the time in which the client must connect, and end or come to rest; the default is a
   * minute.
   */
  public ClientSweep timeout(Duration time) {
    timeoutNanos = positive(time.toNanos());
    return this;
  }

  /** Waits for each call to return, even if it pauses as long as a controller. */
  public ClientSweep script() {
    script = true;
    return this;
  }

  /** Sets the number of concurrent calls; the default is four for each processor. */
  public ClientSweep jobs(int count) {
    jobs = (int) positive(count);
    return this;
  }

  private static long positive(long value) {
    if (value <= 0) {
      throw new IllegalArgumentException("must be more than zero: " + value);
    }
    return value;
  }

  /**
   * Runs the sweep.
   *
   * @throws AssertionError with the report, unless every trial has passed
   */
  public void assertHolds(Client client) {
    try {
      var settings =
          new SweepSettings(
              patienceNanos,
              timeoutNanos,
              script,
              List.copyOf(ignored),
              account,
              trials,
              jobs,
              Shard.WHOLE,
              StopRules.NONE,
              ServedCluster.journals(),
              ServedCluster.build());
      SweepResult result =
          new Sweep(
                  scenario,
                  (address, output) -> new ClientThread(client, new Target(address), output),
                  settings)
              .run((_, _, _) -> {});
      if (!result.holds()) {
        throw new AssertionError(
            String.join("\n", result.text(name -> ".trial(" + Json.compact(name) + ")")));
      }
    } catch (SweepException broken) {
      throw new AssertionError(broken.getMessage(), broken);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the sweep was interrupted", interrupted);
    }
  }
}
