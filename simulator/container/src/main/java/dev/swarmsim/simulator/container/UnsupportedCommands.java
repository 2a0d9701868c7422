package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.container.shell.ScriptCommands;
import dev.swarmsim.simulator.container.shell.Shell;
import dev.swarmsim.simulator.container.utility.Utilities;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.wording.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Decides what a standalone container does with a command that the shell cannot run.
 *
 * <p>An unknown program may be a server, so its container keeps running. A command that consists
 * only of short-lived utilities fails as under {@code docker exec}, because its user waits for the
 * exit. The first case produces a warning, unless the scenario defines the container's exits.
 *
 * <p>In a task of a Swarm service, even a utility counts as a server, as the manual promises. An
 * imported swarm runs its commands, so a guessed exit would show a restart loop that it does not
 * have.
 */
final class UnsupportedCommands {
  private static final Pattern UTILITY =
      Pattern.compile(
          "(/usr)?(/s?bin/)?(apk|apt|apt-get|df|diff|du|free|groups|gzip|ifconfig|ln|md5sum|netstat"
              + "|nproc|readlink|rmdir|sha256sum|stat|tty|uname|uptime)");

  /** Implemented commands whose arguments can name any program, or make them run forever. */
  private static final Pattern LAUNCHER =
      Pattern.compile(
          "(.*/)?(\\.|ash|bash|command|env|eval|exec|nc|ping|sh|source|tail|timeout|watch|xargs)");

  /** Images whose real default command is a shell, which exits immediately without input. */
  private static final Set<String> BASE_IMAGES = Set.of("alpine", "busybox", "debian", "ubuntu");

  private UnsupportedCommands() {}

  private static boolean applies(Container container, Behaviour behaviour) {
    return container.isOwn() && behaviour.exits().isEmpty();
  }

  /** Returns whether unsupported commands fail in a container's main process. */
  static boolean fail(Container container, Behaviour behaviour) {
    return applies(container, behaviour)
        && CommandModel.script(CommandModel.words(container.task().getSpec().getContainer()))
            .filter(script -> ScriptCommands.of(script).noneMatch(UnsupportedCommands::mayBeServer))
            .isPresent();
  }

  private static boolean mayBeServer(List<String> words) {
    String name = words.getFirst();
    return LAUNCHER.matcher(name).matches()
        ? words.size() > 1
        : !Utilities.isProgram(name) && !Shell.isBuiltin(name) && !UTILITY.matcher(name).matches();
  }

  /** Returns the warning for a container that was just created, if it needs one. */
  static Optional<String> warning(Container container, Behaviour behaviour, CommandModel asServer) {
    ContainerSpec spec = container.task().getSpec().getContainer();
    if (!applies(container, behaviour) || CommandModel.isInteractive(spec)) {
      return Optional.empty();
    }
    List<String> words = CommandModel.words(spec);
    if (words.isEmpty()) {
      return Optional.of(Phrase.DEFAULT_COMMAND.with(spec.getImage()))
          .filter(text -> BASE_IMAGES.contains(ImageName.of(spec.getImage()).repository()));
    }
    // A command that would exit quickly stops with its gap instead.
    boolean unsupported =
        !fail(container, behaviour)
            && asServer.evaluate(Long.MAX_VALUE).map(Shell::unknown).orElse(true);
    return unsupported
        ? Optional.of(Phrase.COMMAND_AS_SERVER.with(String.join(" ", words)))
        : Optional.empty();
  }
}
