package dev.swarmsim.simulator.kube.kubeadm;

import dev.swarmsim.simulator.kube.kubeadm.LabRecording.Command;
import dev.swarmsim.simulator.machine.CommandClient.Result;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.terminal.TerminalLine;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Types the commands of a recording on the simulator, each no earlier than in the lab. */
final class LabReplay {
  static final long SECOND = 1_000_000_000L;
  private static final long MAX_SECONDS = 1200;
  private static final Pattern OLD_CONTAINER = Pattern.compile("grep -v \\p{XDigit}{13}$");

  private final WorldStage stage;
  private String oldEtcd = "";
  private String key = "";
  private String join = "";

  LabReplay(WorldStage stage) {
    this.stage = stage;
  }

  /** Returns the commands of a part with their results on the simulator, in the same order. */
  List<Command> play(LabRecording.Part part) {
    long zeroNanos = stage.nowNanos();
    var played = new ArrayList<Command>();
    var running = new ArrayList<CompletableFuture<?>>();
    List<Command> commands = part.commands();
    for (int i = 0; i < commands.size(); i++) {
      Command real = commands.get(i);
      stage.runTo(Math.max(stage.nowNanos() + SECOND / 10, zeroNanos + real.startSeconds * SECOND));
      var own = new Command(real.node, real.line, real.repeated, seconds(zeroNanos));
      played.add(own);
      boolean inBackground =
          i + 1 < commands.size() && commands.get(i + 1).startSeconds < real.endSeconds - 1;
      if (real.node.equals("lab")) {
        power(List.of(names(real.line).split(" ", -1)));
      } else if (inBackground) {
        running.add(start(own, zeroNanos));
      } else {
        // One that has never succeeded in the lab is repeated for as long as it was there.
        repeat(
            own, zeroNanos, real.exitCode == 0 ? MAX_SECONDS : real.endSeconds - real.startSeconds);
      }
    }
    running.forEach(this::await);
    return played;
  }

  private int seconds(long zeroNanos) {
    return (int) ((stage.nowNanos() - zeroNanos) / SECOND);
  }

  private void power(List<String> words) {
    List<String> machines = words.subList(1, words.size());
    if (words.getFirst().equals("crash")) {
      stage.crash(machines);
    } else if (machines.stream().noneMatch(stage::runs)) {
      stage.restart(machines);
    }
  }

  private void repeat(Command command, long zeroNanos, long maxSeconds) {
    await(start(command, zeroNanos));
    while (command.repeated
        && command.exitCode != 0
        && command.endSeconds - command.startSeconds < maxSeconds) {
      stage.runTo(stage.nowNanos() + SECOND);
      await(start(command, zeroNanos));
    }
  }

  private void await(CompletableFuture<?> end) {
    if (!stage.await(end, MAX_SECONDS * SECOND)) {
      throw new AssertionError("a command does not end");
    }
  }

  private CompletableFuture<?> start(Command command, long zeroNanos) {
    String node = names(command.node);
    if (command.line.matches("sed -i .*/etcd.yaml.*")) {
      CompletableFuture<Result> old = type(node, "crictl ps -q --name etcd");
      await(old);
      oldEtcd = old.join().stdout().substring(0, Math.min(13, old.join().stdout().length()));
    }
    // As in the lab, each command has a new shell.
    return type(node, "(" + filled(command.line) + "\n)")
        .thenAccept(result -> {
          command.endSeconds = seconds(zeroNanos);
          command.exitCode = result.exitCode();
          command.output =
              result
                  .output()
                  .replace("192.168.99.", "198.19.0.")
                  .replaceAll("\\bn1\\b", "cp4")
                  .replaceAll("\\bn2\\b", "cp5");
          String last = result.stdout().strip().replaceFirst("(?s).*\n", "");
          key = command.line.contains("upload-certs") ? last : key;
          join = command.line.contains("print-join-command") ? last : join;
        });
  }

  private CompletableFuture<Result> type(String node, String line) {
    return stage.commands().type(node, line, TerminalLine.Listener.NONE).result();
  }

  /** Puts in what a case takes from earlier output, and the simulator's addresses. */
  private String filled(String line) {
    Matcher old = OLD_CONTAINER.matcher(line);
    return line.startsWith("kubeadm join")
        ? join
        : old.replaceFirst("grep -v " + oldEtcd)
            .replace("HEX64", key)
            .replace("198.19.0.", "192.168.99.");
  }

  /** The lab's blank machines are the spare ones. */
  private static String names(String text) {
    return text.replace("cp4", "n1").replace("cp5", "n2");
  }
}
