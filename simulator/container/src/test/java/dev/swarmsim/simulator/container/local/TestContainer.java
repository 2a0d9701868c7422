package dev.swarmsim.simulator.container.local;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.engine.ExecPlan;
import dev.swarmsim.simulator.engine.ExecReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A running container on a {@link TestEngine}, in which a user executes scripts. */
public final class TestContainer {
  /** The exit code and the output of a script, and what it needed that is not simulated. */
  public record Ended(int status, String out, String err, Optional<Gap> gap) {}

  private final TestEngine engine = new TestEngine();
  private final ContainerLifecycle container;

  /** Starts a container from the arguments of {@code docker run -d}. */
  public TestContainer(String arguments) {
    engine.docker("run -d --name box " + arguments);
    container = engine.container("box");
  }

  /** Runs a script with {@code sh -c} to its end. */
  public Ended exec(String directory, String script) {
    var out = new StringBuilder();
    var err = new StringBuilder();
    var ended = new CompletableFuture<Ended>();
    var reader =
        new ExecReader() {
          private Optional<Gap> gap = Optional.empty();

          @Override
          public void printed(String text, boolean error) {
            (error ? err : out).append(text);
          }

          @Override
          public void lacked(Gap lacking) {
            gap = Optional.of(lacking).filter(Gap::stops);
          }

          @Override
          public void ended(int exitCode) {
            ended.complete(new Ended(exitCode, out.toString(), err.toString(), gap));
          }
        };
    var plan =
        new ExecPlan(List.of("sh", "-c", script), List.of(), false, false, true, true, "", false);
    var _ = container.exec(plan, directory, reader);
    for (int second = 0; second < 600 && !ended.isDone(); second++) {
      engine.pass(1);
    }
    assertTrue(ended.isDone(), () -> "timed out: " + script);
    return ended.join();
  }

  public Map<String, String> files() {
    return container.files().all();
  }
}
