package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.container.files.MountTable;
import dev.swarmsim.simulator.container.shell.ProgramRule;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.PodLabels;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.Distribution;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Gives the processes of a pod's container their {@link ProgramRule}, and applies its annotated
 * exit.
 */
final class PodPrograms {
  /** Stands for the default command of an image that is not well known. */
  static final String DEFAULT_COMMAND = "the image's own command";

  /** The directories of which the model does not know the files, even in BusyBox. */
  private static final Pattern OF_LINUX =
      Pattern.compile("/(s?bin|dev|etc|lib|proc|sys|usr|var)(/.*)?");

  /** The directories of a node that hold the volumes which start empty. */
  private static final Pattern VOLUMES = Pattern.compile("/var/(lib/kubelet/pods|local-path)/.*");

  private PodPrograms() {}

  /** Returns the rule for the main process; empty for a container without a role. */
  static Optional<ProgramRule> ofMain(
      Container container, ImageProgram program, Behaviour behaviour) {
    ContainerSpec spec = container.task().getSpec().getContainer();
    if (!PodLabels.hasRole(spec) || CommandModel.isInteractive(spec)) {
      return Optional.empty();
    }
    boolean task =
        spec.getLabelsOrThrow(PodLabels.ROLE).equals(PodLabels.TASK)
            && !program.runsWellKnownServer()
            && behaviour.exits().isEmpty();
    ProgramRule.Role role =
        task
            ? ProgramRule.Role.TASK
            : UnsupportedCommands.fail(container, behaviour)
                ? ProgramRule.Role.UTILITY
                : ProgramRule.Role.SERVER;
    boolean busyBox = program.missingInBusyBox().isPresent();
    MountTable mounts = MountTable.of(spec);
    return Optional.of(
        programRule(
            role,
            program,
            path ->
                mounts
                    .toHost(path)
                    .map(source -> VOLUMES.matcher(source).matches())
                    .orElseGet(
                        () ->
                            path.startsWith("/tmp/")
                                || ((busyBox || program.image().origin().isEmpty())
                                    && !OF_LINUX.matcher(path).matches()))));
  }

  /** Returns the rule for a further process; empty for a container without a role. */
  static Optional<ProgramRule> ofExec(
      ProgramRule.Role role, Processes processes, Predicate<String> knowsFile) {
    Container container = processes.configured();
    return PodLabels.hasRole(container.task().getSpec().getContainer())
        ? Optional.of(programRule(role, processes.program(), knowsFile))
        : Optional.empty();
  }

  private static ProgramRule programRule(
      ProgramRule.Role role, ImageProgram program, Predicate<String> knowsFile) {
    Predicate<String> lacks = program.missingInBusyBox().orElse(name -> false);
    return new ProgramRule(
        role,
        lacks.and(name -> !name.equals(DEFAULT_COMMAND)),
        knowsFile,
        !program.hasUnknownBase());
  }

  /** Returns a behaviour with the exit of a container's label, if it has one. */
  static Behaviour withLabelledExit(Behaviour given, ContainerSpec spec) {
    String label = spec.getLabelsOrDefault(PodLabels.EXIT, "");
    if (!PodLabels.hasRole(spec) || !label.matches("[0-9]{1,3} ([0-9]{1,18}|never)")) {
      return given;
    }
    String[] parts = label.split(" ", 2);
    boolean never = parts[1].equals("never");
    var exit =
        new Behaviour.Exit(
            new Distribution.Fixed(never ? 0 : Long.parseLong(parts[1])),
            Integer.parseInt(parts[0]),
            never ? 0 : 1,
            Long.MAX_VALUE);
    return new Behaviour(
        given.image(),
        given.creation(),
        given.start(),
        given.starting(),
        given.stop(),
        List.of(exit),
        given.memory(),
        given.health(),
        given.logs());
  }
}
