package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.shell.ShellLine;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.kubeadm.PlaneContainer;
import dev.swarmsim.simulator.kube.kubeadm.PlaneProgram;
import dev.swarmsim.simulator.kube.node.PlaneStreams;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.scenario.commandline.ContainerLogin;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.commandline.InteractiveCommands;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Runs {@code kubectl exec} in etcd's container, which has only etcdctl and etcdutl. */
public record ContainerTools(KubeSoftware cluster) implements PlaneStreams.Tools {
  @Override
  public CompletableFuture<CommandClient.Result> exec(
      String machine, PlaneContainer container, List<String> command, Consumer<Gap> gaps) {
    try {
      return start(machine, container, command, gaps);
    } catch (IllegalArgumentException unsimulated) {
      gaps.accept(new Gap(unsimulated.getMessage()));
      return CompletableFuture.failedFuture(unsimulated);
    }
  }

  private CompletableFuture<CommandClient.Result> start(
      String machine, PlaneContainer container, List<String> command, Consumer<Gap> gaps) {
    if (container.program() != PlaneProgram.ETCD) {
      throw new IllegalArgumentException(
          "swarmsim does not run commands in the container of " + container.program().command());
    }
    if (command.equals(ContainerLogin.trial(command.getFirst()))
        && InteractiveCommands.isShell(command.subList(0, 1))) {
      return CompletableFuture.completedFuture(new CommandClient.Result(0, "", ""));
    }
    var words =
        new ArrayDeque<>(
            command.getFirst().matches("(/bin/)?(ba)?sh") ? ofScript(command) : command);
    var variables = new TreeMap<String, String>();
    while (words.size() > 1
        && DockerCommandLine.isAssignment(words.element())
        && !command.contains(words.element())) {
      String[] pair = words.remove().split("=", 2);
      variables.put(pair[0], pair[1]);
    }
    String program = words.remove().replaceFirst("^/usr/local/bin/", "");
    if (program.equals("etcd") && List.copyOf(words).equals(List.of("--version"))) {
      return CompletableFuture.completedFuture(
          new CommandClient.Result(0, "etcd Version: " + ToolOutput.VERSION + "\n", ""));
    } else if (!program.matches("etcdctl|etcdutl")) {
      throw new IllegalArgumentException(
          "exec: \"%s\": executable file not found in $PATH; this container has etcdctl and etcdutl"
              .formatted(program));
    }
    var site = new ToolSite(container.launch()::hostPath, Optional.empty(), true, gaps);
    return new ToolClient(program, cluster)
        .start(machine, List.copyOf(words), variables, site)
        .result();
  }

  /** Returns the words of {@code sh -c}, whose script may set variables for one command. */
  private static List<String> ofScript(List<String> command) {
    String script =
        command.size() == 3 && command.get(1).equals("-c")
            ? command.getLast().replace("\\\n", "").strip()
            : "";
    if (script.isEmpty()
        || script.matches("(?s).*[$`;&|<>\n*].*")
        || ShellLine.problem(script).isPresent()) {
      throw new IllegalArgumentException(
          "swarmsim does not have a shell in this container, but for sh -c with one command of"
              + " etcdctl or etcdutl");
    }
    return DockerCommandLine.parse(script);
  }
}
