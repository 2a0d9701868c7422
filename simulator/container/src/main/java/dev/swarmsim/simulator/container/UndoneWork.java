package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.ImageFiles;
import dev.swarmsim.simulator.container.files.MountTable;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.container.shell.Shell;
import dev.swarmsim.simulator.scenario.Behaviour;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Tracks the work that the programs of one container have not done because they are not simulated.
 * The result is a {@link Gap} for the container's log and files.
 *
 * <p>An attached client gets the gap of a command that stops. A detached command has no client, so
 * its gap is stored here and in its writable volumes, for later readers of the log and the files.
 */
final class UndoneWork {
  private static final Pattern REDIRECTION = Pattern.compile(">>? *(?!/dev/)([\\w./-]+)");

  private final Processes processes;
  private final ContainerHost host;
  private final Behaviour behaviour;

  /** The gravest gap of the detached execs, and of the earlier runs of the main process. */
  private Optional<Gap> past = Optional.empty();

  /** The gaps of single files outside of volumes, by path. */
  private final Map<String, Gap> ofFiles = new TreeMap<>();

  UndoneWork(Processes processes, ContainerHost host, Behaviour behaviour) {
    this.processes = processes;
    this.host = host;
    this.behaviour = behaviour;
  }

  /**
   * Returns the gap of the log. A server does not really run, so any text may be missing from its
   * log.
   */
  Optional<Gap> ofLog() {
    if (!behaviour.logs().isEmpty() || processes.container().startedAtNanos() == 0) {
      return Optional.empty();
    }
    Optional<Shell> main = processes.main();
    return ofMain(main)
        .map(gap -> gap.with(Gap.Effect.SKIPS))
        .or(() -> main.flatMap(Shell::omission))
        .or(() ->
            Optional.of(
                    new Gap("only the first lines of hello-world are simulated", Gap.Effect.OMITS))
                .filter(_ -> processes.program().repository().equals("hello-world")));
  }

  /** Returns the gap of the files outside of volumes. */
  Optional<Gap> ofOwnFiles() {
    // A well-known server keeps its data in the directories that are not listed as complete.
    return processes.program().runsWellKnownDefault() || processes.container().startedAtNanos() == 0
        ? past
        : ofMain(processes.main()).flatMap(gap -> gap.after(past)).or(() -> past);
  }

  /**
   * Returns the gap of the main process. There is none if the scenario defines the container's
   * exits, since the scenario has then specified what the program does.
   */
  private Optional<Gap> ofMain(Optional<Shell> main) {
    if (!behaviour.exits().isEmpty()) {
      return Optional.empty();
    } else if (isServer(main)) {
      return Optional.of(
          new Gap(
              image()
                  + " does not really run, so the real container may have more log lines, files and"
                  + " processes",
              Gap.Effect.MAY_OMIT));
    }
    return main.flatMap(Shell::undone).map(this::skipped);
  }

  private String image() {
    return processes.container().task().getSpec().getContainer().getImage().split("@", 2)[0];
  }

  private static boolean isServer(Optional<Shell> main) {
    return main.map(Shell::serves).orElse(true);
  }

  private Gap skipped(String why) {
    return new Gap(
        "a command in %s has not run in full, and the real one may print and write more: %s"
            .formatted(image(), why),
        Gap.Effect.SKIPS);
  }

  /** Marks the volumes after a step of the main process, unless a user has seen it stop. */
  void mainStepped(Optional<Shell> main, boolean watched) {
    if (watched && main.flatMap(Shell::gap).isPresent()) {
      return;
    }
    ofMain(main).ifPresent(gap -> mark(gap, true));
    main.flatMap(Shell::undone)
        .filter(_ -> behaviour.exits().isEmpty())
        .ifPresent(this::markRedirections);
    // A copy of a whole directory may have no file that could carry the gap.
    main.flatMap(Shell::omission)
        .filter(gap -> gap.isAtLeast(Gap.Effect.OMITS))
        .ifPresent(gap -> mark(gap, false));
  }

  /** Marks the files into which the main script would have written, although they have content. */
  private void markRedirections(String why) {
    ContainerSpec spec = processes.container().task().getSpec().getContainer();
    var gap =
        new Gap("this file may have more, since " + skipped(why).sentence(), Gap.Effect.SKIPS);
    REDIRECTION
        .matcher(String.join(" ", CommandModel.words(spec)))
        .results()
        .forEach(found -> markFile(FileTrees.resolve(spec.getDir(), found.group(1)), gap));
  }

  /** Propagates the gap of a script's input to the files that the script has written. */
  void wrote(Shell shell, List<FileChange> changes) {
    changes.stream()
        .filter(change -> change.kind() != FileChange.Kind.APPEND)
        .forEach(change -> ofFiles.remove(change.path()));
    shell
        .omission()
        .ifPresent(gap ->
            changes.stream()
                .filter(change ->
                    change.kind() != FileChange.Kind.DELETE && !change.path().endsWith("/"))
                .forEach(change -> markFile(change.path(), gap)));
  }

  void markFile(String path, Gap gap) {
    ProcessContexts.mounts(processes.container())
        .toHost(path)
        .ifPresentOrElse(
            onHost -> host.files().mark(onHost, gap, host.nowNanos()),
            () -> ofFiles.put(path, gap));
  }

  /** Returns the gap of a file outside of volumes that a script wrote from incomplete input. */
  Optional<Gap> ofFile(String path) {
    return Optional.ofNullable(ofFiles.get(path));
  }

  /** Keeps the gap of a main process that has ended, since its files outlast a restart. */
  void mainEnded() {
    past = ofOwnFiles();
  }

  void detachedStopped(Gap gap) {
    past = skipped(gap.sentence()).after(past);
    mark(past.orElseThrow(), true);
  }

  /** Marks the volumes that the container can write. A bind often has unrelated files too. */
  private void mark(Gap gap, boolean alsoBinds) {
    ImageProgram program = processes.program();
    MountTable mounts = ProcessContexts.mounts(processes.container());
    for (String target : mounts.sharedTargets()) {
      boolean written =
          !mounts.isReadOnly(target)
              && (alsoBinds || mounts.startsEmpty(target))
              && (gap.isAtLeast(Gap.Effect.SKIPS)
                  || !program.runsWellKnownDefault()
                  || program.keepsDataIn(target)
                  || target.startsWith("/var/log"));
      mounts
          .toHost(target)
          .filter(source -> written && !ProgramRules.isOfTheMachine(source))
          .ifPresent(source -> host.files().mark(source, gap, host.nowNanos()));
    }
  }

  /** Marks the files that Docker copies from the image into a new volume, or a database writes. */
  void markFilesOfImage(MountTable mounts) {
    ImageProgram program = processes.program();
    ImageFiles listed = new ContainerSystem(processes, 0, true).imageFiles();
    for (String target : mounts.sharedTargets()) {
      String source = mounts.toHost(target).orElseThrow();
      if (program.keepsDataIn(target)
          ? program.runsWellKnownServer()
          : mounts.copiesImage(target) && host.files().isEmpty(source)) {
        String sentence =
            "the real %s has files of %s, which are not simulated"
                .formatted(
                    mounts.startsEmpty(target) ? "volume" : "directory", program.repository());
        for (String path : listed.paths(FileTrees.asDirectory(target))) {
          String file = mounts.toHost(UnixPaths.resolve("/", path)).orElse(source);
          if (file.startsWith(source + "/")) {
            host.files().mark(source, new Gap(sentence, Gap.Effect.OMITS), host.nowNanos());
            host.files().mark(file, new Gap(sentence, Gap.Effect.SKIPS), host.nowNanos());
          }
        }
      }
    }
  }
}
