package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.tool.HttpReply;
import dev.swarmsim.simulator.container.tool.NetworkTool;
import dev.swarmsim.simulator.container.tool.NetworkTools;
import dev.swarmsim.simulator.container.tool.ToolStep;
import dev.swarmsim.simulator.container.tool.UnsupportedArgumentsException;
import java.util.List;

/** Runs network tools with the shell's time, files and streams. */
final class ToolCommands {
  private final Shell shell;
  private int steps;

  ToolCommands(Shell shell) {
    this.shell = shell;
  }

  ControlFlow run(String name, List<String> arguments) {
    NetworkTool tool;
    try {
      tool = NetworkTools.parse(name, arguments, this::nameServer);
    } catch (UnsupportedArgumentsException unsupported) {
      return shell.commands().unsupported(name, unsupported);
    }
    return steps(name, tool);
  }

  /** Returns the first server of {@code /etc/resolv.conf}. A machine has systemd's resolver. */
  private String nameServer() {
    String path = "/etc/resolv.conf";
    if (shell.isOnMachine() || !shell.tree().isTaken(path)) {
      return "127.0.0.53";
    }
    return shell
        .tree()
        .read(path)
        .lines()
        .filter(line -> line.startsWith("nameserver"))
        .map(line -> line.substring("nameserver".length()).strip())
        .findFirst()
        .orElse("127.0.0.1");
  }

  private ControlFlow steps(String name, NetworkTool first) {
    var process = new ToolProcess(name, first);
    return shell
        .continuation()
        .then(
            shell.continuation().repeat(0, Integer.MAX_VALUE, _ -> process.step()),
            flow -> {
              if (flow == ControlFlow.INTERRUPTED) {
                shell.print(process.tool.interrupted());
              }
              return flow == ControlFlow.BREAK ? ControlFlow.NEXT : flow;
            });
  }

  /** A running network tool. Its last step returns {@code BREAK}. */
  private final class ToolProcess {
    private final String name;
    private NetworkTool tool;

    ToolProcess(String name, NetworkTool tool) {
      this.name = name;
      this.tool = tool;
    }

    ControlFlow step() {
      if (steps == Shell.MAX_STEPS) {
        return ControlFlow.SUSPENDED;
      }
      return switch (shell.network().step(steps++, shell.clock().nowNanos(), tool)) {
        case NetworkAccess.Performed result -> {
          shell.assuming().performed(result);
          yield shell
              .continuation()
              .ifNext(shell.clock().sleep(result.step().waitNanos()), () -> finish(result.step()));
        }
        case NetworkAccess.Pending pending -> ControlFlow.SUSPENDED;
        case NetworkAccess.NotSimulated external -> {
          shell.assuming().note("the host " + tool.host());
          yield shell.reject(
              "%s: %s is not in the swarm, and swarmsim simulates no internet"
                  .formatted(name, tool.host()));
        }
      };
    }

    private ControlFlow finish(ToolStep step) {
      if ((HttpReply.hasPlaceholder(step.stdout())
              || (tool.printsHeaders() && step.stderr().contains("  HTTP/")))
          && shell.assuming().dependsOnResponse()) {
        shell.assuming().note("the response of " + tool.host());
        return ControlFlow.UNKNOWN;
      }
      if (step.madeUp()) {
        shell.omits(
            new Gap(
                "the response of a server that is not simulated only names its container",
                Gap.Effect.MAY_OMIT));
      }
      shell.printError(step.stderr());
      shell.ended(step.status());
      try {
        step.files().forEach((path, text) -> shell.tree().write(FileChange.Kind.WRITE, path, text));
      } catch (FileAccessException denied) {
        shell.fail(denied);
      }
      shell.print(step.stdout());
      step.next().ifPresent(next -> tool = next);
      return step.next().isPresent() ? shell.clock().sleep(step.pauseNanos()) : ControlFlow.BREAK;
    }
  }
}
