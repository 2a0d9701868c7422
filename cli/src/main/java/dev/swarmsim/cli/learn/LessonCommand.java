package dev.swarmsim.cli.learn;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.input.LessonLoader;
import dev.swarmsim.cli.input.ScenarioLoader;
import dev.swarmsim.cli.output.ReportSink;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.lessons.Course;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.page.CoursePage;
import dev.swarmsim.simulator.lessons.page.LessonPage;
import dev.swarmsim.simulator.lessons.page.SiteContents;
import dev.swarmsim.simulator.lessons.play.LessonProblem;
import dev.swarmsim.simulator.lessons.play.LessonRehearsal;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import dev.swarmsim.simulator.scenario.Exercise;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.read.ScenarioDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks a lesson against the simulation, and writes it as a page. */
@picocli.CommandLine.Command(
    header = "Verifies a lesson file, or writes the course as a website.",
    description =
        "Plays every combination of the lesson's choices. Exits with code 1, and writes no page, if"
            + " the simulation or the drawing contradicts the lesson.",
    footer = {
      "  swarmsim lesson quorum-loss -o lesson.html  one self-contained page",
      "  swarmsim lesson --all -o lessons  the course, as a static site",
      "  swarmsim lesson 1 3 mine.yaml -o site  a site with chosen and own lessons",
      "  swarmsim lesson quorum-loss --source > mine.yaml  start your own lesson",
      "  swarmsim lesson mine.yaml  check it"
    })
public final class LessonCommand extends CliCommand {
  private static final Pattern EXERCISE_KEY =
      Pattern.compile("(?m)(^|[{,] *)\"?exercise\"?:(?= *(\\{|#|$))");
  private static final String NEEDS_SIMULATOR =
      "%1$s is an exercise, so its site needs --simulator; use: scripts/lessons DIRECTORY %1$s";

  @Parameters(
      arity = "0..*",
      paramLabel = "LESSON",
      description =
          "Names or numbers of lessons, or lesson files. With --simulator, also exercises (default:"
              + " list the lessons).")
  private List<String> names = List.of();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "PATH",
      description = "HTML file to write; with --all, --simulator or several lessons, a directory.")
  private Optional<Path> output = Optional.empty();

  @Option(
      names = "--all",
      description = "Use all shipped lessons, and with --simulator all shipped exercises.")
  private boolean all;

  @Option(
      names = "--simulator",
      paramLabel = "DIR",
      description =
          "With -o: add the live page, with the simulator.js and NOTICES.txt in this"
              + " directory. scripts/lessons builds them.")
  private Optional<Path> compiled = Optional.empty();

  @Option(names = "--source", description = "Print the lesson's file instead.")
  private boolean source;

  @Option(
      names = "--seed",
      paramLabel = "N",
      converter = Seeds.class,
      description = "Random seed, decimal or 0x... (default: the lesson's).")
  private Optional<Long> seed = Optional.empty();

  private final Simulator simulator;
  private final CliContext context;

  public LessonCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  @Override
  public Integer call() throws ScenarioException {
    reject(
        source && (all || names.size() != 1 || output.isPresent()),
        "--source takes one lesson and no -o");
    reject(compiled.isPresent() && output.isEmpty(), "--simulator needs -o");
    if (!all && names.isEmpty()) {
      reject(output.isPresent(), "-o needs a lesson, or --all");
      LessonLoader.listing(simulator.reader()).forEach(this::print);
      return ExitCode.SUCCESS;
    }
    try {
      return all || names.size() > 1 || compiled.isPresent()
          ? buildSite()
          : buildPage(names.getFirst());
    } catch (CancellationException interrupted) {
      printError("interrupted");
      return ExitCode.INTERRUPTED;
    }
  }

  private int buildPage(String name) throws ScenarioException {
    reject(isExercise(name), NEEDS_SIMULATOR.formatted(name));
    Lesson lesson = LessonLoader.load(name, simulator.reader());
    if (source) {
      printData(lesson.source(), context);
      return ExitCode.SUCCESS;
    }
    reject(output.filter(this::isInput).isPresent(), "-o would overwrite the lesson's file");
    output.ifPresent(ReportSink::requireWritable);
    LessonRehearsal rehearsal = rehearsal(lesson);
    if (!confirms(name, rehearsal)) {
      return ExitCode.CHECK_FAILED;
    }
    if (output.isPresent()) {
      String html = LessonPage.html(rehearsal);
      ReportSink.write(output.get(), writer -> writer.print(html));
      print("wrote " + output.get());
    } else {
      printError(
          "play it with: %s demo %s"
              .formatted(
                  DockerCommandLine.quote(context.command()), DockerCommandLine.quote(name)));
      printError("or write it as a web page: add -o lesson.html");
    }
    return ExitCode.SUCCESS;
  }

  private int buildSite() throws ScenarioException {
    var writer = new SiteWriter(compiled);
    output.ifPresent(directory -> ReportSink.requireWritable(directory.resolve("index.html")));
    var chosen = new LinkedHashSet<String>(all ? Course.names() : List.of());
    chosen.addAll(all && compiled.isPresent() ? Course.exercises() : List.of());
    chosen.addAll(names);
    var lessons = new LinkedHashMap<String, Lesson>();
    var exercises = new LinkedHashMap<String, ScenarioSpec>();
    var taken = new TreeSet<>(List.of("index", "live"));
    for (String file : chosen) {
      String name;
      if (isExercise(file)) {
        reject(compiled.isEmpty(), NEEDS_SIMULATOR.formatted(file));
        exercises.put(file, new ScenarioLoader(simulator.reader()).read(Path.of(file)));
        name = exercises.get(file).name();
        reject(exercises.get(file).exercise().isEmpty(), file + " has no exercise");
      } else {
        lessons.put(file, LessonLoader.load(file, simulator.reader()));
        name = lessons.get(file).name();
      }
      reject(!taken.add(name), "%s: the site has the name \"%s\" already".formatted(file, name));
    }
    var site =
        new SiteContents(
            List.copyOf(lessons.values()),
            List.copyOf(exercises.values()),
            compiled.isPresent(),
            writer.hasManual());
    for (Map.Entry<String, ScenarioSpec> exercise : exercises.entrySet()) {
      if (!isSolvable(exercise.getKey(), exercise.getValue())) {
        return ExitCode.CHECK_FAILED;
      }
    }
    for (Map.Entry<String, Lesson> lesson : lessons.entrySet()) {
      LessonRehearsal rehearsal = rehearsal(lesson.getValue());
      if (!confirms(lesson.getKey(), rehearsal)) {
        return ExitCode.CHECK_FAILED;
      } else if (output.isPresent()) {
        writer.addPage(lesson.getValue().name(), LessonPage.html(rehearsal, site));
      }
    }
    if (output.isPresent()) {
      Lesson showcase = LessonLoader.load(Course.names().getFirst(), simulator.reader());
      writer.addPage("index", CoursePage.html(site, rehearsal(showcase)));
      writer.write(output.get(), site);
      print("wrote " + output.get().resolve("index.html"));
    }
    return ExitCode.SUCCESS;
  }

  /** Returns whether a name means a shipped exercise, or a file that has one. */
  private static boolean isExercise(String name) {
    try {
      return Course.exercises().contains(name)
          || (!Course.names().contains(name)
              && EXERCISE_KEY.matcher(ScenarioDocument.text(Path.of(name))).find());
    } catch (IOException noFile) {
      // The loader of lessons reports it.
      return false;
    }
  }

  private boolean isSolvable(String file, ScenarioSpec scenario) {
    Exercise exercise = scenario.exercise().orElseThrow();
    reject(exercise.answer().isPresent(), file + " has the answer of a student; remove \"answer\"");
    RunVerdict verdict = RunVerdict.of(scenario, ScenarioRunner.run(scenario, RunOptions.DEFAULT));
    if (verdict.held()) {
      print(file + ": its solution solves it, and waiting does not");
    } else {
      printError(
          "%s: %s; see: %s run %s"
              .formatted(
                  file,
                  exercise.solution().isEmpty()
                      ? "it needs a solution, to prove that it can be solved"
                      : verdict.summary(),
                  DockerCommandLine.quote(context.command()),
                  DockerCommandLine.quote(file)));
    }
    return verdict.held();
  }

  private LessonRehearsal rehearsal(Lesson lesson) {
    return new LessonRehearsal(
        lesson, seed.orElse(lesson.scenario().seed()), context.interrupted());
  }

  /** Plays a lesson, and prints what the simulation says of it. */
  private boolean confirms(String file, LessonRehearsal rehearsal) {
    List<LessonProblem> problems = rehearsal.check();
    rehearsal.warnings().forEach(warning -> printError(file + ": " + warning));
    problems.forEach(problem -> printError(file + ":" + problem.line() + ": " + problem.message()));
    if (!problems.isEmpty()) {
      return false;
    }
    rehearsal
        .unshownTexts()
        .forEach(note -> printError(file + ":" + note.line() + ": note: " + note.message()));
    int paths = rehearsal.paths().size();
    print(
        file
            + ": the simulation confirms every step"
            + (paths == 1 ? "" : ", for all " + paths + " combinations of choices"));
    return true;
  }

  private boolean isInput(Path page) {
    try {
      return Files.exists(page) && Files.isSameFile(page, Path.of(names.getFirst()));
    } catch (IOException shippedLesson) {
      return false;
    }
  }

  private static void reject(boolean wrong, String message) {
    if (wrong) {
      throw new UserErrorException(ExitCode.USAGE, message);
    }
  }
}
