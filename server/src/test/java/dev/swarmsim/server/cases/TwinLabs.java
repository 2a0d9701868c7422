package dev.swarmsim.server.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.run.WorldStage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Two labs in the same state: one gets each command in-process, the other over HTTP.
 *
 * <p>If a command leaves them in different states, the second is rebuilt from the history of the
 * first, so that one difference does not cause others.
 */
final class TwinLabs implements AutoCloseable {
  private static final double TIMEOUT_SECONDS = 120;

  /** Output of a command, and the objects in the managers' stores after it. */
  record Result(WorldStage.Printed printed, List<Object> objects) {}

  /** Results of one command in both labs. */
  record Results(Result inProcess, Result overHttp) {}

  private final int machines;
  private final Path directory;
  private final List<Consumer<Lab>> history = new ArrayList<>();
  private final Lab direct;
  private Lab served;
  private HttpDocker docker;

  TwinLabs(int machines, Path directory) throws IOException {
    this.machines = machines;
    this.directory = directory;
    this.direct = Lab.withoutLatency(machines);
    buildServedLab();
  }

  private void buildServedLab() throws IOException {
    served = Lab.withoutLatency(machines);
    history.forEach(action -> action.accept(served));
    docker = new HttpDocker(served.stage(), directory);
    assertEquals(objects(direct), objects(served), "the same history must give the same state");
  }

  /** Returns the in-process lab, to read from. */
  Lab lab() {
    return direct;
  }

  /** Applies an action to both labs. */
  void inBoth(Consumer<Lab> action) {
    action.accept(direct);
    action.accept(served);
    history.add(action);
  }

  /** Runs a command through both front ends. */
  Results run(String node, List<String> args, String stdin)
      throws IOException, InterruptedException {
    var words = new ArrayList<>(args);
    if (!stdin.isEmpty()) {
      words.addAll(List.of("<<<", stdin));
    }
    WorldStage.Printed inProcess = direct.docker(node, words, TIMEOUT_SECONDS);
    history.add(lab -> lab.docker(node, words, TIMEOUT_SECONDS));
    WorldStage.Printed overHttp = docker.run(node, args, stdin);
    long endNanos = Math.max(direct.stage().nowNanos(), served.stage().nowNanos());
    inBoth(lab -> lab.stage().runTo(endNanos));

    var results =
        new Results(new Result(inProcess, objects(direct)), new Result(overHttp, objects(served)));
    if (!results.inProcess().objects().equals(results.overHttp().objects())) {
      docker.close();
      buildServedLab();
    }
    return results;
  }

  private static List<Object> objects(Lab lab) {
    List<Object> objects = new ArrayList<>();
    for (String node : lab.stage().names()) {
      Optional<StoreView> store = lab.world().objects(node);
      store.ifPresent(view -> ObjectKind.ALL.forEach(kind -> objects.addAll(view.all(kind))));
    }
    return objects;
  }

  @Override
  public void close() {
    docker.close();
  }
}
