package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.log.LogOptions;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.engine.EngineContainers;
import dev.swarmsim.simulator.engine.ExecReader;
import dev.swarmsim.simulator.engine.Typing;
import dev.swarmsim.simulator.scenario.commandline.ContainerLogin;
import dev.swarmsim.simulator.scenario.commandline.InteractiveCommands;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Creates and starts a standalone container. Unless detached, prints its output when it exits and
 * returns its exit code.
 */
@Command(
    name = "docker run",
    customSynopsis = "docker run [OPTIONS] IMAGE [COMMAND] [ARG...]",
    description = "Create and run a new container from an image")
final class ContainerRunCommand extends Subcommand {
  @Option(
      names = {"-d", "--detach"},
      description = "Prints its id and does not wait for its end.")
  private boolean detach;

  @Mixin private StandaloneOptions container;

  @Override
  public boolean flagsEndAtFirstArgument() {
    return true;
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    List<String> command = arguments().subList(1, arguments().size());
    if (container.interactive() && !detach) {
      if ((command.isEmpty() || InteractiveCommands.isShell(command))
          && context.streams().canEnter()) {
        return ContainerCreation.create(context, container, arguments(), true)
            .thenCompose(id -> entered(context, id, command));
      }
      context.rejectInteractive(command);
    }
    return ContainerCreation.create(context, container, arguments(), !detach)
        .thenCompose(
            id -> detach ? started(context, id) : watched(context, id, container.interactive()));
  }

  /** Whether an image's own command is a shell is known only once its container exists. */
  private static CompletableFuture<Void> entered(
      CommandContext context, String id, List<String> given) {
    Container created = context.engine().lifecycle().find(id);
    List<String> command = given.isEmpty() ? commandOf(context, id) : given;
    if (!InteractiveCommands.isShell(command)) {
      return context
          .engine()
          .lifecycle()
          .remove(id, true, true)
          .thenRun(() -> context.rejectInteractive(List.of()));
    }
    var login =
        new ContainerLogin(
            "",
            id,
            created.name(),
            command.getFirst(),
            List.of(),
            "",
            "",
            true,
            List.of(),
            List.of());
    return start(context, id).thenRun(() -> context.streams().enter(login));
  }

  private static List<String> commandOf(CommandContext context, String id) {
    JsonView inspected = JsonView.of(context.daemon().containers().inspect(id));
    return Stream.concat(Stream.of(inspected.text("Path")), inspected.texts("Args").stream())
        .toList();
  }

  /** Docker prints the id of a container that cannot be started, too. */
  private static CompletableFuture<Void> started(CommandContext context, String id) {
    context.print(id);
    return start(context, id).thenAccept(_ -> {});
  }

  private static CompletableFuture<?> start(CommandContext context, String id) {
    return context
        .engine()
        .lifecycle()
        .start(id)
        .exceptionallyCompose(
            failure -> CompletableFuture.failedFuture(ContainerCreation.runError(failure)));
  }

  /** Passes on only a gap. The output comes from the log, and the exit code from the Engine. */
  private record GapReader(CommandContext context) implements ExecReader {
    @Override
    public boolean wantsOutput() {
      return false;
    }

    @Override
    public void printed(String text, boolean error) {}

    @Override
    public void lacked(Gap gap) {
      context.streams().lacks(gap);
    }

    @Override
    public void ended(int exitCode) {}
  }

  private static CompletableFuture<Void> watched(CommandContext context, String id, boolean reads) {
    var options = new LogOptions();
    var end =
        context
            .engine()
            .lifecycle()
            .end(id, EngineContainers.Until.NEXT_EXIT)
            .thenApply(code -> {
              options.print(context, context.engine().logs(id), "");
              return code;
            });
    CompletableFuture<Integer> over =
        context.engine().lifecycle().find(id).own().filter(ContainerPlan::autoRemove).isPresent()
            ? end.thenCombine(
                context.engine().lifecycle().end(id, EngineContainers.Until.REMOVED),
                (code, _) -> code)
            : end;
    Typing typing = context.engine().lifecycle().attach(id, new GapReader(context));
    if (reads) {
      typing.type(context.stdin().orElse(""));
      typing.end();
    }
    context.whenInterrupted(() -> {
      options.print(context, context.engine().logs(id), "");
      if (context.streams().forwardsCtrlC()) {
        // It fails only if the container has ended already.
        var _ = context.engine().lifecycle().kill(id, "SIGINT");
      }
    });
    return start(context, id)
        .thenCompose(_ -> over)
        .thenAccept(code -> {
          if (code != 0) {
            throw new DockerException(code, "");
          }
        });
  }
}
