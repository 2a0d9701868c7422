package dev.swarmsim.simulator.report.compare;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.explain.PlaneOutlook;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import dev.swarmsim.simulator.machine.net.PacketFilters;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.diagram.DiagramRows;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Types kubectl commands into a cluster, one after the other. It uses an API server that works, and
 * repeats a command until the cluster has accepted or rejected it.
 */
final class TwinOperator {

  private static final long TIMEOUT_NANOS = 10 * Times.MINUTE;
  private static final int MAX_ERROR_LENGTH = 300;
  private static final Pattern TRANSIENT =
      Pattern.compile(
          "Unable to connect|was refused|timed out|[Tt]imeout|deadline exceeded|etcdserver|has been"
              + " modified");

  private record Command(
      String subject, String line, Optional<ScenarioFiles> files, boolean awaited) {}

  private final WorldStage stage;
  private final Consumer<String> notes;
  private final Deque<Command> queue = new ArrayDeque<>();
  private boolean busy;

  /**
   * @param notes receives the rejections
   */
  TwinOperator(WorldStage stage, Consumer<String> notes) {
    this.stage = stage;
    this.notes = notes;
  }

  void type(String subject, String line) {
    add(new Command(subject, line, Optional.empty(), true));
  }

  /**
   * Starts a command that may wait for ever, such as a drain of a lost node. Later ones do not wait
   * for it.
   */
  void start(String subject, String line) {
    add(new Command(subject, line, Optional.empty(), false));
  }

  void apply(Tree object) {
    withFile("apply", object);
  }

  void delete(Tree object) {
    withFile("delete --ignore-not-found --wait=false", object);
  }

  private void withFile(String command, Tree object) {
    var files =
        new ScenarioFiles(
            new TreeMap<>(Map.of("object.json", TreeJson.of(object))), Optional.empty());
    add(new Command(object.name(), command + " -f object.json", Optional.of(files), true));
  }

  private void add(Command command) {
    queue.add(command);
    poll();
  }

  /** Returns whether a command is under way. */
  boolean isBusy() {
    return busy;
  }

  /** Starts the next command, if the cluster can take it. */
  void poll() {
    if (busy || queue.isEmpty()) {
      return;
    }
    KubeSoftware software = KubeCluster.of(stage.cluster()).software();
    List<String> servers =
        new PlaneOutlook(software)
            .workingServers().stream()
                .filter(name -> software.reachesApi(PacketFilters.OUTSIDE, name))
                .toList();
    if (servers.isEmpty()) {
      return;
    }
    Command command = queue.remove();
    busy = command.awaited();
    var _ =
        command
            .files()
            .map(stage::commands)
            .orElse(stage.commands())
            .type(
                stage.orchestrator().client(),
                servers.getFirst(),
                command.line() + " --request-timeout 10s",
                TIMEOUT_NANOS)
            .thenAccept(printed -> ended(command, printed));
    poll();
  }

  private void ended(Command command, WorldStage.Printed printed) {
    if (!command.awaited()) {
      return;
    }
    boolean again = printed.exitCode() != 0 && TRANSIENT.matcher(printed.stderr()).find();
    if (again) {
      queue.addFirst(command);
    } else if (printed.exitCode() != 0) {
      notes.accept(
          "%s: Kubernetes rejects a change: %s"
              .formatted(
                  command.subject(),
                  DiagramRows.shortened(
                      printed.stderr().strip().replaceAll("\\s+", " "), MAX_ERROR_LENGTH)));
    }
    var _ =
        stage
            .sleep(again ? Times.SECOND : 0)
            .thenRun(() -> {
              busy = false;
              poll();
            });
  }
}
