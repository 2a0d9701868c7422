package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.engine.EngineExecs;
import dev.swarmsim.simulator.engine.ExecOptions;
import dev.swarmsim.simulator.engine.ExecPlan;
import dev.swarmsim.simulator.engine.ExecReader;
import dev.swarmsim.simulator.scenario.commandline.ContainerLogin;
import dev.swarmsim.simulator.scenario.commandline.InteractiveCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a command in a container and returns its exit code. */
@Command(
    name = "docker exec",
    customSynopsis = "docker exec [OPTIONS] CONTAINER COMMAND [ARG...]",
    description = "Execute a command in a running container")
final class ExecCommand extends Subcommand {
  @Option(
      names = {"-d", "--detach"},
      description = "Does not wait for its end.")
  private boolean detach;

  @Option(
      names = {"-i", "--interactive"},
      description = "Forwards standard input.")
  private boolean interactive;

  @Option(
      names = {"-t", "--tty"},
      description = "Gives it a terminal.")
  private boolean terminal;

  @Option(
      names = {"-e", "--env"},
      paramLabel = "NAME=VALUE",
      description = "One more variable.")
  private final List<String> environment = new ArrayList<>();

  @Option(
      names = {"-u", "--user"},
      paramLabel = "USER",
      description = "User; files have no owners, so only its name is checked.")
  private String user = "";

  @Option(names = "--privileged", description = "Stored, but has no effect.")
  private boolean privileged;

  @Option(
      names = {"-w", "--workdir"},
      paramLabel = "DIRECTORY",
      description = "Working directory.")
  private String directory = "";

  @Override
  public boolean flagsEndAtFirstArgument() {
    return true;
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    if (terminal && interactive && !context.streams().readsTerminal()) {
      throw DockerException.refusal("the input device is not a TTY");
    }
    List<String> command = arguments().subList(1, arguments().size());
    boolean enters =
        interactive
            && !detach
            && InteractiveCommands.isShell(command)
            && context.streams().canEnter();
    if (interactive && !detach && !enters) {
      context.rejectInteractive(command);
    }
    var plan =
        new ExecPlan(
            enters ? ContainerLogin.trial(command.getFirst()) : command,
            environment,
            terminal,
            interactive,
            !detach,
            !detach,
            user,
            privileged);
    EngineExecs execs = context.engine().execs();
    return execs
        .create(arguments().getFirst(), plan, new ExecOptions(directory, ""))
        .thenCompose(id -> detach ? execs.start(id, ExecReader.DISCARD) : watched(context, id))
        .thenRun(() -> {
          if (enters) {
            String name = arguments().getFirst();
            String id = context.engine().lifecycle().find(name).id();
            context
                .streams()
                .enter(
                    new ContainerLogin(
                        "",
                        id,
                        name,
                        command.getFirst(),
                        environment,
                        directory,
                        user,
                        false,
                        List.of(),
                        List.of()));
          }
        });
  }

  private CompletableFuture<Void> watched(CommandContext context, String id) {
    var reader = new ProcessOutput(context);
    EngineExecs execs = context.engine().execs();
    return execs
        .start(id, reader)
        .thenCompose(_ -> {
          if (interactive) {
            execs.type(id, context.stdin().orElse(""));
            execs.endInput(id);
          }
          return reader.end();
        });
  }
}
