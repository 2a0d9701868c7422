package dev.swarmsim.cli.input;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.recording.Session;
import dev.swarmsim.cli.recording.SessionDirectory;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.simulator.base.stored.Checksum;
import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.lessons.Course;
import dev.swarmsim.simulator.record.LockHeader;
import dev.swarmsim.simulator.scenario.FileLimit;
import dev.swarmsim.simulator.scenario.FileText;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.read.EmbeddedSwarm;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue.Entry;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds and reads scenario files. */
public final class ScenarioLoader {
  private static final Pattern LINK_IN_FILE =
      Pattern.compile("(?s)\\A(?!.*scenario\"?: ).*\\.html#v=[0-9]");

  private final ScenarioReader reader;
  private final Consumer<String> warnings;

  /** Creates an instance that does not warn about changed lock files. */
  public ScenarioLoader(ScenarioReader reader) {
    this(reader, _ -> {});
  }

  /**
   * @param warnings receives a line for each lock file that was changed since it was recorded, and
   *     what the scenario of a session leaves out
   */
  public ScenarioLoader(ScenarioReader reader, Consumer<String> warnings) {
    this.reader = reader;
    this.warnings = warnings;
  }

  /**
   * Expands each directory to its {@code *.yaml} and {@code *.yml} files, sorted by name.
   *
   * @throws UserErrorException if a path does not exist, or a directory contains no scenario
   */
  public static List<Path> files(List<Path> named) {
    var files = new ArrayList<Path>();
    for (Path path : named) {
      if (Files.isDirectory(path)) {
        files.addAll(inDirectory(path));
      } else if (Files.exists(path) || isBuiltIn(path) || isLink(path)) {
        files.add(path);
      } else {
        throw missing(path);
      }
    }
    return List.copyOf(files);
  }

  /** Returns the error for a missing path, with a suggestion if a similar one exists. */
  public static UserErrorException missing(Path path) {
    if (Course.names().contains(path.toString())) {
      return error(
          "\"%1$s\" is a lesson, not a scenario\n  play it with: swarmsim demo %1$s"
              .formatted(path));
    }
    if (BuiltInScenarios.text(path.toString()).isPresent()) {
      return error(
          "\"%1$s\" is a shipped scenario, and a file is needed here\n  play it with: swarmsim run %1$s"
              .formatted(path));
    }
    var near = new ArrayList<>(BuiltInScenarios.names());
    Path directory = path.getParent() == null ? Path.of("") : path.getParent();
    try (var found = Files.list(directory)) {
      found.map(other -> path.resolveSibling(other.getFileName()).toString()).forEach(near::add);
    } catch (IOException nothingThere) {
      // The directory itself is missing or unreadable, so it offers no suggestions.
    }
    near.sort(null);
    String stem = String.valueOf(path.getFileName()).replaceFirst("\\.ya?ml$", "");
    String hint =
        Suggestions.nearest(path.toString(), near)
            .or(() -> BuiltInScenarios.text(stem).map(_ -> stem))
            .map(meant -> "\n  did you mean: " + meant)
            .or(() -> SimilarNames.hint(path.toString(), BuiltInScenarios.names()))
            .or(() ->
                Suggestions.nearest(path.toString(), Course.names())
                    .map(lesson -> "\n  did you mean the lesson: swarmsim demo " + lesson))
            .orElse(path.toString().matches("[\\w-]+") ? "\n  see: swarmsim list scenarios" : "");
    return error("no such file or directory \"" + path + "\"" + hint);
  }

  /**
   * Reads a scenario.
   *
   * @throws UserErrorException if the file cannot be read
   * @throws ScenarioException if it is not a scenario
   */
  public ScenarioSpec read(Path file) throws ScenarioException {
    ScenarioSpec scenario = readOfAnySize(file);
    if (FileLimit.isImported(file.toString())) {
      requireRecordable(scenario);
    }
    return scenario;
  }

  /** Like {@link #read}, but a session keeps the values of its real clients. */
  public ScenarioSpec readForRun(Path file) throws ScenarioException {
    return SessionDirectory.isSession(file)
        ? reader.read(file.toString(), session(file).asUnsavedScenario(reader, warnings))
        : read(file);
  }

  private Session session(Path file) throws ScenarioException {
    SessionDirectory directory = SessionDirectory.of(file);
    directory.branchNote().ifPresent(warnings);
    return Session.read(directory, reader);
  }

  /** Rejects a scenario whose imported cluster is too large to be written with it. */
  public static void requireRecordable(ScenarioSpec scenario) {
    if (scenario
        .cluster()
        .imported()
        .filter(file -> !EmbeddedSwarm.fits(file.text()))
        .isPresent()) {
      throw error(EmbeddedSwarm.TOO_LARGE);
    }
  }

  /** Like {@link #read}, for a command that records no run. */
  public ScenarioSpec readOfAnySize(Path file) throws ScenarioException {
    if (isLink(file)) {
      return reader.read(nameOf(file), linked(file.toString()));
    }
    if (SessionDirectory.isSession(file)) {
      return reader.read(
          file.toString(), session(file).asScenario(reader, false, () -> false, warnings));
    }
    Optional<Path> swarm = SwarmWithFaults.swarmFile(file);
    if (swarm.isPresent()) {
      return SwarmWithFaults.of(read(swarm.get()), reader);
    }
    if (isBuiltIn(file)) {
      return reader.read(file.toString(), BuiltInScenarios.text(file.toString()).orElseThrow());
    }
    try {
      if (FileLimit.isImported(file.toString())) {
        // It is no lock file, and may be large.
        return reader.read(file);
      }
      byte[] bytes = FileLimit.ofScenario(file).read(file);
      if (!isYaml(file) && LINK_IN_FILE.matcher(FileText.of(bytes)).find()) {
        throw error(
            "\"%1$s\" has links, and is no scenario\n  mark them with: swarmsim run EXERCISE --answers %1$s"
                .formatted(file));
      }
      Checksum.Seal seal = LockHeader.seal(bytes);
      if (seal == Checksum.Seal.BROKEN) {
        warnings.accept(
            ("warning: lock file \"%s\" was edited or damaged after it was recorded; using its"
                    + " current content")
                .formatted(file));
      }
      boolean lock = seal != Checksum.Seal.NONE || LockHeader.of(bytes).isPresent();
      return (lock ? reader.ofChoicesMade() : reader).read(file);
    } catch (IOException unreadable) {
      throw error("cannot read \"" + file + "\": " + IoErrorText.of(unreadable));
    }
  }

  /**
   * Lists scenarios, each with the first sentence of its description.
   *
   * @param command the command that starts swarmsim
   */
  public List<Entry> entries(List<Path> named, String command) {
    var entries = new ArrayList<Entry>();
    for (Path file : files(named)) {
      String about;
      try {
        about = firstSentence(read(file).about());
      } catch (ScenarioException invalid) {
        about =
            "(not valid; see: %s validate %s)".formatted(DockerCommandLine.quote(command), file);
      }
      entries.add(new Entry(file.toString(), about));
    }
    return List.copyOf(entries);
  }

  /** Returns whether the path means a built-in scenario; a file of that name takes precedence. */
  public static boolean isBuiltIn(Path path) {
    return !Files.exists(path)
        && (BuiltInScenarios.text(path.toString()).isPresent()
            || SwarmWithFaults.swarmFile(path).isPresent());
  }

  private static boolean isLink(Path path) {
    return ScenarioLink.isLink(path.toString()) && !Files.exists(path);
  }

  /** Returns what a report calls a scenario's file; a link is too long for that. */
  public static String nameOf(Path path) {
    return isLink(path) ? "LINK" : path.toString();
  }

  private static String linked(String link) {
    try {
      return ScenarioLink.read(link).scenario();
    } catch (IllegalArgumentException unreadable) {
      throw error("cannot read the link: " + unreadable.getMessage());
    }
  }

  private static List<Path> inDirectory(Path directory) {
    try (Stream<Path> content = Files.list(directory)) {
      List<Path> found =
          content
              .filter(ScenarioLoader::isYaml)
              .filter(Files::isRegularFile)
              .sorted((left, right) -> left.toString().compareTo(right.toString()))
              .toList();
      if (found.isEmpty() && SessionDirectory.isSession(directory)) {
        return List.of(directory);
      } else if (found.isEmpty()) {
        throw error("no scenario files (*.yaml, *.yml) in \"" + directory + "\"");
      }
      return found;
    } catch (IOException unreadable) {
      throw error("cannot list \"" + directory + "\": " + IoErrorText.of(unreadable));
    }
  }

  /** Returns whether a path has the extension of a scenario file. */
  public static boolean isYaml(Path file) {
    String name = file.toString();
    return name.endsWith(".yaml") || name.endsWith(".yml");
  }

  private static String firstSentence(String about) {
    int end = about.indexOf(". ");
    return end < 0 ? about : about.substring(0, end + 1);
  }

  private static UserErrorException error(String message) {
    return new UserErrorException(ExitCode.INVALID_SCENARIO, message);
  }
}
