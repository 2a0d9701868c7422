package dev.swarmsim.simulator.run.terminal;

import dev.swarmsim.simulator.container.shell.MachineProgram;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.shell.ShellMachine;
import dev.swarmsim.simulator.container.shell.ShellState;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import dev.swarmsim.simulator.machine.SimMachine;
import dev.swarmsim.simulator.run.cluster.MachineSystem;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** A machine, as the shell of one line sees it. */
record TerminalMachine(ClusterTerminal terminal, TerminalLine line, String name)
    implements ShellMachine {
  /** Subcommands that users type without {@code docker} or {@code kubectl} in front. */
  private static final Pattern SUBCOMMAND =
      Pattern.compile(
          "apply|build|config|container|cordon|create|delete|describe|drain|expose|get|images?|info|inspect|label|logs|network|node|ps|pull|rollout|run|scale|secret|service|stack|swarm|uncordon|volume");

  static TerminalMachine of(ProgramCall call) {
    return call.machine() instanceof ContainerShell inside
        ? inside.outer()
        : (TerminalMachine) call.machine();
  }

  SimCluster cluster() {
    return terminal.context().cluster();
  }

  /** Returns another machine, for the same line. */
  TerminalMachine other(String machine) {
    return new TerminalMachine(terminal, line, machine);
  }

  /** Returns where its newest shell is: here, or in a container. */
  ShellMachine current() {
    return logins()
        .container()
        .<ShellMachine>map(opened -> new ContainerShell(this, opened))
        .orElse(this);
  }

  /** Returns the machine that has a name or address. */
  Optional<TerminalMachine> find(String host) {
    ContainerNetwork network = network();
    List<String> address =
        network.resolve(host.matches("localhost|127\\.0\\.0\\.1") ? name : terminal.nodeName(host));
    return cluster().infrastructure().names().stream()
        .filter(one -> network.resolve(one).equals(address))
        .findFirst()
        .map(this::other);
  }

  /**
   * Returns whether packets reach a machine. If this one is off, the user connects from outside.
   */
  boolean reaches(TerminalMachine remote) {
    return remote.hardware().powered()
        && (!hardware().powered()
            || network().pingNanos(network().resolve(remote.name).getFirst()).isPresent());
  }

  ShellLogins logins() {
    return terminal.logins(name);
  }

  Optional<MachineSystem> system() {
    return files().system();
  }

  SimMachine hardware() {
    return cluster().infrastructure().machine(name);
  }

  @Override
  public long nowNanos() {
    return cluster().infrastructure().nowNanos();
  }

  @Override
  public Runnable after(long delayNanos, Runnable action) {
    return cluster().infrastructure().queue().after(delayNanos, action)::cancel;
  }

  @Override
  public MachineFiles files() {
    return terminal.files(name);
  }

  @Override
  public ContainerNetwork network() {
    return new GuardedNetwork(
        cluster()
            .access(name)
            .orElseThrow(
                () -> new IllegalArgumentException("these machines have no network for tools"))
            .network(),
        system());
  }

  @Override
  public Optional<MachineProgram> program(List<String> words) {
    if (!Programs.hasStep(cluster().orchestrator(), words)) {
      line.usedShell();
    }
    return system()
        .map(own -> own.programs().get(words.getFirst()))
        .or(() -> Programs.find(cluster().orchestrator(), words));
  }

  @Override
  public boolean startsDaemon(String program) {
    return program.equals("etcd");
  }

  @Override
  public Set<String> programs() {
    var names = new TreeSet<>(Programs.names(cluster().orchestrator()));
    system().ifPresent(own -> names.addAll(own.programs().keySet()));
    return names;
  }

  @Override
  public String help() {
    return """
    Faults are commands too: crash %1$s, restart %1$s, pause %1$s, resume %1$s,
      isolate %1$s, heal, and more in the list above.
    explain quorum says whether the cluster can be changed, and how to repair it.
    explain elections and explain NAME say why something has happened.
    """
        .formatted(cluster().infrastructure().names().getFirst());
  }

  @Override
  public Optional<String> advice(List<String> words) {
    String first = words.getFirst();
    String client = cluster().orchestrator().client();
    if (SUBCOMMAND.matcher(first).matches()) {
      return Optional.of("did you mean: " + client + " " + String.join(" ", words));
    } else if (first.matches("jq|yq")) {
      return Optional.of("it is not simulated; use kubectl's -o jsonpath, or docker's --format");
    } else if (first.equals("kubectl") || ScenarioCatalogue.isTool(first)) {
      return Optional.of(
          "this cluster runs %s, whose client is %s; for another, choose Start over in the menu"
              .formatted(cluster().orchestrator().title(), client));
    } else if (first.matches("crictl|journalctl")
        && cluster().orchestrator().has(Capability.ETCD_TOOLS)) {
      return Optional.of(
          "only a cluster with static pods has it; serve one with --static-pods, or set"
              + " \"static-pods: true\" under \"cluster\"");
    } else if (first.equals("winpty")) {
      return Optional.of("only Git Bash on Windows needs winpty; type the command without it");
    } else if (first.matches("aws|az|doctl|docker-cloud|eksctl|gcloud")) {
      return Optional.of(
          "clouds are not simulated; use %s on this cluster, and the image registry:2 as a registry"
              .formatted(client));
    } else if (first.equals("history")) {
      return Optional.of("the arrow keys recall earlier lines");
    } else if (first.matches("apt|apt-get|apt-mark|yum|dnf|apk|snap")) {
      return Optional.of("packages are not simulated; each machine already has its programs");
    }
    return Optional.empty();
  }

  @Override
  public Optional<String> obstacle(List<String> words) {
    return hardware().powered() || Programs.worksFromOutside(cluster().orchestrator(), words)
        ? Optional.empty()
        : Optional.of(MachineFiles.isOff(name));
  }

  @Override
  public ShellState login() {
    return logins().current();
  }

  @Override
  public Optional<ShellMachine> logOut() {
    return logins().logOut().map(from -> other(from).current());
  }
}
