package dev.swarmsim.simulator.container.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.NodeDescription;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.docker.DockerResult;
import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineInfo;
import dev.swarmsim.simulator.engine.LogLine;
import dev.swarmsim.simulator.engine.SwarmInit;
import dev.swarmsim.simulator.engine.SwarmJoin;
import dev.swarmsim.simulator.engine.json.ContainerCreateJson;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An Engine without an orchestrator, on a machine m1 without a network, and a user who types docker
 * commands. Tests that need connections are in the modules of the orchestrators.
 */
final class TestEngine {
  private static final long SEED = Long.getLong("swarmsim.seed", 1);
  private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(2);

  private final TestEngineHost host = new TestEngineHost(SEED);
  private final EventQueue queue = host.queue();
  private final LocalEngine engine = new OutsideASwarm(host);
  private final DockerCli cli;

  /** Creates an Engine for a user who has these files, given as path and text in turn. */
  TestEngine(String... pathsAndTexts) {
    var files = new TreeMap<String, String>();
    for (int i = 0; i < pathsAndTexts.length; i += 2) {
      files.put(pathsAndTexts[i], pathsAndTexts[i + 1]);
    }
    cli = new DockerCli(engine, host, new UserDirectory(files));
    engine.started();
  }

  Engine api() {
    return engine;
  }

  ContainerLifecycle container(String name) {
    return host.containers().find(name).lifecycle();
  }

  /** Types a docker command, and advances time until it exits. */
  DockerResult type(String line) {
    passNanos(TimeUnit.MILLISECONDS.toNanos(50));
    CompletableFuture<DockerResult> result = cli.run(DockerCommandLine.parse(line));
    long deadline = queue.nowNanos() + TIMEOUT_NANOS;
    while (!result.isDone() && queue.nextNanos() <= deadline) {
      queue.step();
    }
    assertTrue(result.isDone(), () -> "timed out: " + line);
    return result.join();
  }

  /** Types a docker command that must succeed, and returns what it prints. */
  String docker(String line) {
    DockerResult result = type(line);
    assertEquals(0, result.exitCode(), result::stderr);
    return result.stdout();
  }

  /** Asserts a command's exit code and a part of its error output. */
  void reports(String line, int exitCode, String error) {
    DockerResult result = type(line);
    assertEquals(exitCode, result.exitCode(), result::toString);
    assertTrue(result.stderr().contains(error), result::stderr);
  }

  /** Types a docker command that must fail with a text that contains this one. */
  void rejects(String line, String error) {
    reports(line, 1, error);
  }

  /** Types a docker command that must succeed and print these texts. */
  void shows(String line, String... texts) {
    String printed = docker(line);
    for (String text : texts) {
      assertTrue(printed.contains(text), () -> "no \"" + text + "\" in:\n" + printed);
    }
  }

  /** Creates a busybox container named box from more fields of an API request, in single quotes. */
  void createBox(String fields) {
    docker("pull busybox");
    Object body = Json.parse(("{'Image':'busybox'," + fields + "}").replace('\'', '"'));
    var created = engine.lifecycle().create(ContainerCreateJson.read(body, "box"));
    pass(1);
    assertTrue(created.isDone());
  }

  /** Lets seconds of virtual time pass. */
  void pass(long seconds) {
    passNanos(TimeUnit.SECONDS.toNanos(seconds));
  }

  void passNanos(long nanos) {
    long endNanos = queue.nowNanos() + nanos;
    while (queue.nextNanos() <= endNanos) {
      queue.step();
    }
    queue.advanceTo(endNanos);
  }

  long nowNanos() {
    return queue.nowNanos();
  }

  /** Returns the virtual time in seconds. */
  double seconds() {
    return nowNanos() / 1e9;
  }

  private record UserDirectory(SortedMap<String, String> files) implements Workspace {
    private static String plain(String path) {
      return Stream.of(path.split("/", -1))
          .filter(name -> !name.isEmpty() && !name.equals("."))
          .collect(Collectors.joining("/"));
    }

    @Override
    public Optional<String> read(String path) {
      return Optional.ofNullable(files.get(plain(path)));
    }

    @Override
    public List<String> list(String directory) {
      String prefix = plain(directory).isEmpty() ? "" : plain(directory) + "/";
      return files.keySet().stream()
          .filter(path -> path.startsWith(prefix))
          .map(path -> path.substring(prefix.length()))
          .toList();
    }

    @Override
    public void write(String path, String content) {
      files.put(plain(path), content);
    }
  }

  private static final class OutsideASwarm extends LocalEngine {
    OutsideASwarm(EngineHost host) {
      super(host);
    }

    @Override
    public long clockOffsetNanos() {
      return 0;
    }

    @Override
    public EngineInfo info() {
      int running = (int) containers().stream().filter(one -> one.state().alive()).count();
      return new EngineInfo(
          "inactive",
          "",
          "",
          false,
          Optional.empty(),
          Optional.empty(),
          0,
          0,
          List.of(),
          NodeDescription.newBuilder().setHostname(hostname()).build(),
          EngineInfo.SERVER_VERSION,
          running,
          containers().size() - running);
    }

    @Override
    public CompletableFuture<ControlReply> control(ControlRequest request) {
      return noSwarm();
    }

    @Override
    public CompletableFuture<String> swarmInit(SwarmInit request) {
      return noSwarm();
    }

    @Override
    public CompletableFuture<NodeSpec.Role> swarmJoin(SwarmJoin request) {
      return noSwarm();
    }

    @Override
    public CompletableFuture<Void> swarmUnlock(String key) {
      return noSwarm();
    }

    @Override
    public CompletableFuture<Void> swarmLeave(boolean force) {
      return noSwarm();
    }

    @Override
    public List<LogLine> taskLogs(Task task) {
      return List.of();
    }

    private static <T> CompletableFuture<T> noSwarm() {
      return CompletableFuture.failedFuture(EngineErrors.notInSwarm());
    }
  }
}
