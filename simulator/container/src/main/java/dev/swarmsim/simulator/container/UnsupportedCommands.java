package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.container.shell.ScriptCommands;
import dev.swarmsim.simulator.container.shell.Shell;
import dev.swarmsim.simulator.container.utility.Utilities;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.PodLabels;
import dev.swarmsim.simulator.scenario.Behaviour;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Decides what a standalone container does with a command that the shell cannot run.
 *
 * <p>An unknown program may be a server, so its container keeps running. A command that consists
 * only of short-lived utilities fails as under {@code docker exec}, because its user waits for the
 * exit. A detached container gets a warning, unless the scenario defines the container's exits.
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

  private static final Pattern LASTING =
      Pattern.compile("\\b(while (true|:|sleep)|sleep (inf|[0-9]+[mhd]|[6-9][0-9]|[0-9]{3}))");

  private static final Pattern IDLING =
      Pattern.compile("\\bsleep (infinity|[0-9]+[hd]|[0-9]{4,})\\s*$");

  /** Images whose real default command is a shell, which exits immediately without input. */
  private static final Set<String> BASE_IMAGES = Set.of("alpine", "busybox", "debian", "ubuntu");

  private UnsupportedCommands() {}

  private static boolean applies(Container container, Behaviour behaviour) {
    return container.isOwn() && behaviour.exits().isEmpty();
  }

  /** Returns whether unsupported commands fail in a container's main process. */
  static boolean fail(Container container, Behaviour behaviour) {
    ContainerSpec spec = container.task().getSpec().getContainer();
    return applies(container, behaviour)
        && (PodLabels.isInPod(spec) || isAwaited(container) || !lasts(spec))
        && CommandModel.script(CommandModel.words(spec))
            .filter(script -> ScriptCommands.of(script).noneMatch(UnsupportedCommands::mayBeServer))
            .isPresent();
  }

  /** Returns whether a container's script loops, or sleeps for a minute or more. */
  static boolean lasts(ContainerSpec spec) {
    return LASTING.matcher(String.join(" ", CommandModel.words(spec))).find();
  }

  /** Returns whether a container's script ends with a sleep of hours, which only keeps it alive. */
  static boolean idles(ContainerSpec spec) {
    return IDLING.matcher(String.join(" ", CommandModel.words(spec))).find();
  }

  /** Returns whether a client has created the container in order to show its output. */
  static boolean isAwaited(Container container) {
    return container
        .own()
        .filter(plan -> Boolean.TRUE.equals(plan.config().get("AttachStdout")))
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
      return Optional.of(
              "swarmsim runs no images: without a command, %s runs until it is stopped"
                  .formatted(spec.getImage()))
          .filter(_ -> BASE_IMAGES.contains(ImageName.of(spec.getImage()).repository()));
    }
    // A user who waits for the command sees its gap instead.
    boolean fails = fail(container, behaviour);
    boolean unsupported =
        !(fails && (isAwaited(container) || PodLabels.isInPod(spec)))
            && asServer.evaluate(Long.MAX_VALUE).map(Shell::unknown).orElse(true);
    String effect = fails ? "unsupported commands fail" : "the container runs until it is stopped";
    String note =
        "swarmsim runs no images and cannot simulate \"%s\": %s"
            .formatted(String.join(" ", words), effect);
    return unsupported ? Optional.of(note) : Optional.empty();
  }
}
