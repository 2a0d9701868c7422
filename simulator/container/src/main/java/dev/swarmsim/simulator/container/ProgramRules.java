package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.container.files.ImageFiles;
import dev.swarmsim.simulator.container.files.MountTable;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.container.settings.StartChecks;
import dev.swarmsim.simulator.container.shell.ProgramRule;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.PodLabels;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.Distribution;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Gives the processes of a container their {@link ProgramRule}, and applies its labelled exit. */
final class ProgramRules {
  /** Stands for the default command of an image that is not well known. */
  static final String DEFAULT_COMMAND = "the image's own command";

  /** The directories whose files the simulation does not know, even in BusyBox. */
  private static final Pattern OF_LINUX =
      Pattern.compile("/(s?bin|dev|etc|lib|proc|sys|usr|var)(/.*)?");

  /** The directories of a node that hold the volumes which start empty. */
  private static final Pattern VOLUMES = Pattern.compile("/var/(lib/kubelet/pods|local-path)/.*");

  private static final Pattern KERNEL = Pattern.compile("/(dev|proc|sys)(/.*)?");
  private static final Pattern SYSTEM = Pattern.compile("/(s?bin|etc|lib|opt|run|usr|var)(/.*)?");

  /**
   * The paths that a well-known image may have outside its working directory. A final star stands
   * for the listing of a whole directory.
   */
  private static final Pattern OF_AN_IMAGE =
      Pattern.compile(
          "/(\\*|[^/]*entrypoint.*|root/\\..*|(s?bin|boot|dev|etc|home|lib|lib64|opt|proc|run|sys|usr|var)(/.*)?)");

  /** The bind sources that have files on a real machine, but not on a simulated one. */
  private static final Pattern OF_THE_MACHINE =
      Pattern.compile(
          "/(s?bin|boot|dev|lib|proc|run|sys|usr|var/(log|run)|etc(?!/kubernetes))(/.*)?");

  /** The label's exit code, and the nanoseconds until the exit. */
  private static final Pattern EXIT = Pattern.compile("[0-9]{1,3} ([0-9]{1,18}|never)");

  private ProgramRules() {}

  /** Returns whether the source of a bind is a system directory of the machine. */
  static boolean isOfTheMachine(String source) {
    return source.equals("/") || OF_THE_MACHINE.matcher(source).matches();
  }

  /** Returns the role of the main process. */
  static ProgramRule.Role role(Container container, ImageProgram program, Behaviour behaviour) {
    ContainerSpec spec = container.task().getSpec().getContainer();
    boolean job =
        container.task().hasJobIteration()
            || spec.getLabelsOrDefault(PodLabels.ROLE, "").equals(PodLabels.TASK);
    if (CommandModel.isInteractive(spec)) {
      return ProgramRule.Role.USER;
    } else if (job && !program.runsWellKnownServer() && behaviour.exits().isEmpty()) {
      return PodLabels.isInPod(spec) && UnsupportedCommands.idles(spec)
          ? ProgramRule.Role.WORKER
          : ProgramRule.Role.TASK;
    } else if (UnsupportedCommands.fail(container, behaviour)) {
      // The user of "docker run" waits for the output, so a success without it would mislead.
      // A kubelet reads only the exit code.
      return !PodLabels.isInPod(spec)
          ? ProgramRule.Role.USER
          : UnsupportedCommands.lasts(spec) ? ProgramRule.Role.WORKER : ProgramRule.Role.UTILITY;
    }
    return ProgramRule.Role.SERVER;
  }

  /** Returns the rule for the main process. A scenario's exits may describe any program. */
  static ProgramRule ofMain(
      ProgramRule.Role role, ContainerSpec spec, ImageProgram program, Behaviour behaviour) {
    return new ProgramRule(
        role,
        name -> behaviour.exits().isEmpty() && !name.equals(DEFAULT_COMMAND) && program.lacks(name),
        path ->
            (role != ProgramRule.Role.SERVER && role != ProgramRule.Role.USER)
                ? mainKnowsFile(path, MountTable.of(spec), program)
                : knowsFile(path, MountTable.of(spec), program),
        !program.hasUnknownBase(),
        // A kubelet rotates logs, and Docker by default does not.
        PodLabels.isInPod(spec));
  }

  /**
   * Returns whether a path that a typed command or a server cannot find would be absent in the real
   * container too. The directories that {@link ImageFiles} lists are checked separately.
   */
  static boolean knowsFile(String path, MountTable mounts, ImageProgram program) {
    boolean ofServer =
        program.image().config().volumes().stream()
            .anyMatch(volume -> UnixPaths.isIn(path, volume));
    if (mounts.toHost(path).isPresent() && (mounts.startsEmpty(path) || ofServer)) {
      // Docker copies the image's files into a new volume, and a database writes its own.
      ImageFiles listed = ImageFiles.of(program.repository(), true);
      return !listed.isFile(path)
          && !(path.endsWith("/*")
              && listed.paths(FileTrees.parent(path)).stream().anyMatch(listed::isFile));
    } else if (mounts.isMounted(path)) {
      return mounts.toHost(path).filter(OF_THE_MACHINE.asMatchPredicate()).isEmpty();
    } else if (program.image().origin().isEmpty()) {
      return !KERNEL.matcher(path).matches();
    }
    String directory = FileTrees.resolve("/", program.publicDirectory());
    return UnixPaths.isIn(path, "/run/secrets")
        || !(program.hasUnknownBase()
            || program.hasAssumedLayers()
            || OF_AN_IMAGE.matcher(path).matches()
            || (!directory.equals("/") && UnixPaths.isIn(path, directory)));
  }

  private static boolean mainKnowsFile(String path, MountTable mounts, ImageProgram program) {
    if (mounts.isMounted(path)) {
      return mounts.startsEmpty(path)
          || mounts.toHost(path).filter(VOLUMES.asMatchPredicate()).isPresent();
    }
    return path.startsWith("/tmp/")
        || ((StartChecks.isBusyBox(program.image()) || program.image().origin().isEmpty())
            && !OF_LINUX.matcher(path).matches());
  }

  /**
   * Returns the rule for an exec, a health check, a probe or a hook that starts with these files.
   */
  static ProgramRule ofExec(ProgramRule.Role role, Processes processes, Map<String, String> files) {
    return new ProgramRule(
        role,
        name -> execLacksProgram(name, processes),
        path ->
            role == ProgramRule.Role.USER
                ? knowsFile(
                    path, ProcessContexts.mounts(processes.container()), processes.program())
                : execKnowsFile(path, processes, files),
        !processes.program().hasUnknownBase(),
        false);
  }

  static boolean execLacksProgram(String name, Processes processes) {
    if (name.contains(" ")) {
      // A common user error: a whole command line in place of the program.
      return !name.startsWith("/") || name.matches(".* (-|https?://).*");
    }
    ImageProgram program = processes.program();
    return program.lacks(name)
        && !(program.repository().equals("alpine") && processes.mayHaveInstalledPackages());
  }

  private static boolean execKnowsFile(
      String path, Processes processes, Map<String, String> files) {
    if (files.containsKey(path)) {
      // Docker has no empty secrets or configs: these were imported without their data.
      return !files.get(path).isEmpty() || !processes.injectedFiles().containsKey(path);
    }
    if (path.equals("/dev/null")
        || path.startsWith("/run/secrets/")
        || processes.wasDeleted(path, Long.MAX_VALUE - 1)) {
      return true;
    }
    ImageProgram program = processes.program();
    String directory = FileTrees.parent(path);
    boolean filledByBuild =
        program.image().files().keySet().stream()
            .anyMatch(file -> FileTrees.parent(file).equals(directory));
    boolean ofImage =
        SYSTEM.matcher(path).matches() && program.image().origin().isPresent() && !filledByBuild;
    return !KERNEL.matcher(path).matches()
        && !ofImage
        && (!processes.runsServer() || program.runsWellKnownDefault());
  }

  /** Returns a behaviour with the exit of a container's label, if it has one. */
  static Behaviour withLabelledExit(Behaviour given, ContainerSpec spec) {
    String label = spec.getLabelsOrDefault(PodLabels.EXIT, "");
    if (label.isEmpty() || !EXIT.matcher(label).matches()) {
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
