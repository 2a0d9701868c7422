package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.kubernetes.etcd.EtcdError;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.etcd.EtcdException;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.CommandConsole;
import dev.swarmsim.simulator.machine.ConsoleClient;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the commands of one tool on the machines.
 *
 * @param name etcdctl, etcdutl, etcd or kubeadm
 */
public record ToolClient(String name, KubeSoftware cluster)
    implements CommandClient, ConsoleClient {
  private static final int INTERRUPTED = 130;

  /**
   * The flags that count where a tool {@linkplain ToolRun#checksCredentials checks credentials}.
   */
  private static final Pattern CREDENTIALS =
      Pattern.compile(
          "--(cacert|cert|key|insecure-skip-tls-verify|token|discovery-token.*|certificate-key)");

  /** Returns what is wrong with the command or the flags of a line, without running it. */
  public static Optional<String> validate(String program, String line) {
    try {
      ToolLine.parse(program, line);
      return Optional.empty();
    } catch (ToolException rejected) {
      return Optional.of(rejected.getMessage().replace(ToolLine.HINT, "; "));
    }
  }

  @Override
  public CompletableFuture<Result> run(String machine, String line) {
    return start(machine, line).result();
  }

  @Override
  public CompletableFuture<Result> runJudging(
      String machine, String line, Consumer<Result> clients, Findings findings) {
    return start(machine, line, ToolSite.ofStep(findings::lacked), List.of(), findings).result();
  }

  @Override
  public Running start(String machine, String text) {
    return start(machine, text, ToolSite.ofStep(Findings.NONE::lacked), List.of(), Findings.NONE);
  }

  private Running start(
      String machine, String text, ToolSite site, List<String> notes, Findings findings) {
    ToolLine line;
    try {
      line = ToolLine.parse(name, text);
    } catch (ToolException rejected) {
      if (rejected.exitCode() == 0) {
        return start(machine, "--help", site, List.of(rejected.getMessage()), findings);
      }
      rejected.gap().ifPresent(site.gaps());
      return failed(
          rejected.exitCode(), (name.equals("etcd") ? "" : prefix()) + rejected.getMessage());
    }
    Optional<String> inaccessible = cluster.node(machine).inaccessible();
    if (inaccessible.isPresent()) {
      return failed(1, "swarmsim: " + inaccessible.get());
    }
    var run = new ToolRun(cluster, machine, line, site);
    notes.forEach(run::note);
    noteOnUnused(line, run.checksCredentials()).ifPresent(run::note);
    var _ =
        ToolRun.done()
            .thenCompose(_ -> line.command().action().apply(run))
            .whenComplete((_, failure) -> end(run, failure, findings));
    return new Running(run.result(), () -> run.end(INTERRUPTED, ""));
  }

  @Override
  public Running start(String machine, List<String> arguments, CommandConsole console) {
    if (cluster.hasStaticPods()) {
      // A step would need no certificates, and has another directory.
      console.usesShell();
    }
    return start(machine, arguments, console.variables(), ToolSite.of(console));
  }

  /** Like the real tools, it takes a flag from a variable such as {@code ETCDCTL_ENDPOINTS}. */
  Running start(
      String machine, List<String> arguments, Map<String, String> variables, ToolSite site) {
    String text = arguments.stream().map(DockerCommandLine::quote).collect(Collectors.joining(" "));
    if (validate(name, text).isPresent()) {
      return start(machine, text, site, List.of(), Findings.NONE);
    }
    ToolLine line = ToolLine.parse(name, text);
    String prefix = name.matches("etcd|etcdctl") ? name.toUpperCase(Locale.ROOT) + "_" : "=";
    var notes = new ArrayList<String>();
    for (Map.Entry<String, String> variable : variables.entrySet()) {
      if (!variable.getKey().startsWith(prefix) || variable.toString().equals("ETCDCTL_API=3")) {
        continue;
      }
      String flag =
          variable.getKey().substring(prefix.length()).toLowerCase(Locale.ROOT).replace('_', '-');
      if (line.flags().containsKey(flag)) {
        return failed(
            1,
            prefix()
                + "conflicting environment variable \"%s\" is shadowed by corresponding command-line flag (either unset environment variable or disable flag)"
                    .formatted(variable.getKey()));
      } else if (line.command().hasFlag(flag)) {
        text += " " + DockerCommandLine.quote("--" + flag + "=" + variable.getValue());
      } else if (!flag.matches("endpoints|cacert|cert|key")) {
        notes.add("the variable " + variable.getKey() + " has no effect here");
      }
    }
    site.console()
        .filter(_ -> !cluster.hasStaticPods())
        .ifPresent(console -> reserve(line, console));
    return start(machine, text, site, notes, Findings.NONE);
  }

  /** Makes the shell refuse the paths that are only names. */
  private static void reserve(ToolLine line, CommandConsole console) {
    if (line.command().name().endsWith("snapshot save") && line.operands().size() == 1) {
      console.reserve(
          line.operands().getFirst(),
          "a snapshot is a file only with static pods; etcdutl finds it by this name on every"
              + " machine");
    } else if (line.flags().containsKey("data-dir")) {
      console.reserve(
          line.flags().get("data-dir"),
          "the files in a data directory of etcd are simulated only with static pods");
    }
  }

  private static Optional<String> noteOnUnused(ToolLine line, boolean checksCredentials) {
    List<String> unused =
        line.unused().stream()
            .filter(flag -> !checksCredentials || !CREDENTIALS.matcher(flag).matches())
            .toList();
    return unused.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "not used: "
                + String.join(", ", unused)
                + (checksCredentials
                    ? ""
                    : ". Certificates and tokens have no keys here, and each program has kubeadm's"
                        + " ports"));
  }

  /** Returns the standard error of a line of etcdctl for each way in which etcd can reject it. */
  public static List<String> rejections(String line) {
    return errors(
        line,
        Stream.of(EtcdError.values())
            .filter(error -> error != EtcdError.TIMED_OUT)
            .map(EtcdError::message));
  }

  /** Like {@link #rejections}, for the errors that leave the outcome unknown. */
  public static List<String> timeouts(String line) {
    return errors(line, Stream.of(EtcdError.TIMED_OUT.message(), EtcdConnection.DEADLINE));
  }

  private static List<String> errors(String line, Stream<String> messages) {
    if (validate("etcdctl", line).isPresent()) {
      return List.of();
    }
    String note =
        noteOnUnused(ToolLine.parse("etcdctl", line), false)
            .map(text -> "swarmsim: " + text + "\n")
            .orElse("");
    return messages.map(message -> note + "Error: " + message + "\n").toList();
  }

  private void end(ToolRun run, Throwable failure, Findings findings) {
    switch (ToolException.cause(failure)) {
      case null -> run.end(0, "");
      case ToolException error -> {
        error.gap().ifPresent(run.site().gaps());
        // kubeadm makes several changes, of which only the last is rejected.
        if (error.isRejection() && name.equals("etcdctl")) {
          findings.rejected();
        }
        run.end(
            error.exitCode(), error.getMessage().isEmpty() ? "" : prefix() + error.getMessage());
      }
      case EtcdException error -> {
        error.gap().ifPresent(run.site().gaps());
        run.end(1, prefix() + error.getMessage());
      }
      case Throwable bug -> run.result().completeExceptionally(bug);
    }
  }

  private String prefix() {
    return name.equals("kubeadm") ? "error: " : "Error: ";
  }

  private static Running failed(int exitCode, String error) {
    return new Running(
        CompletableFuture.completedFuture(new Result(exitCode, "", error + "\n")), () -> {});
  }
}
