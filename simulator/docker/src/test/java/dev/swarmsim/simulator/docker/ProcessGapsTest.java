package dev.swarmsim.simulator.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.docker.command.CommandStreams;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineExecs;
import dev.swarmsim.simulator.engine.ExecReader;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The gap of a process in a container reaches the shell that has started docker. */
class ProcessGapsTest {
  private static final Gap GAP = new Gap("no container runs perl");

  private record Streams(List<Gap> gaps) implements CommandStreams {
    @Override
    public Optional<String> input() {
      return Optional.empty();
    }

    @Override
    public void lacks(Gap gap) {
      gaps.add(gap);
    }

    @Override
    public void write(String text, boolean error) {}
  }

  private static <T> T fake(Class<T> type, InvocationHandler calls) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }

  @Test
  void execPassesOnTheGapOfAProcessThatSucceeds() {
    EngineExecs execs =
        fake(
            EngineExecs.class,
            (_, _, arguments) -> {
              if (arguments[1] instanceof ExecReader reader) {
                reader.lacked(GAP);
                reader.ended(0);
                return CompletableFuture.completedFuture(null);
              }
              return CompletableFuture.completedFuture("id");
            });
    Engine engine =
        fake(Engine.class, (_, method, _) -> method.getName().equals("execs") ? execs : null);
    var streams = new Streams(new ArrayList<>());

    DockerCli.Running running =
        new DockerCli(engine, null)
            .start(List.of("exec", "web", "perl"), Map.of(), Workspace.EMPTY, streams);

    assertEquals(0, running.result().join().exitCode());
    assertEquals(List.of(GAP), streams.gaps());
  }
}
