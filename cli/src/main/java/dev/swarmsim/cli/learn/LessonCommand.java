package dev.swarmsim.cli.learn;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.input.LessonLoader;
import dev.swarmsim.cli.output.ReportSink;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.cli.text.ShellQuoting;
import dev.swarmsim.simulator.lesson.LessonLibrary;
import dev.swarmsim.simulator.lesson.LessonScript;
import dev.swarmsim.simulator.lesson.page.CoursePage;
import dev.swarmsim.simulator.lesson.page.LessonPage;
import dev.swarmsim.simulator.lesson.play.LessonProblem;
import dev.swarmsim.simulator.lesson.play.LessonRehearsal;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks a lesson against the simulation, and writes it as a page. */
@picocli.CommandLine.Command(
    header = "For authors: verifies a lesson file, or writes it as a web page.",
    description =
        "Plays every combination of the lesson's choices. Exits with code 1, and writes no page, if"
            + " the simulation or the drawing contradicts the lesson.",
    footer = {
      "  swarmsim lesson quorum-loss -o lesson.html  one self-contained page",
      "  swarmsim lesson --all -o lessons  the course, as a static site",
      "  swarmsim lesson quorum-loss --source > mine.yaml  start your own lesson",
      "  swarmsim lesson mine.yaml  check it"
    })
public final class LessonCommand extends CliCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "LESSON",
      description = "Name or number of a lesson, or a lesson file (default: list the lessons).")
  private Optional<String> name = Optional.empty();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "PATH",
      description = "HTML file to write; with --all, a directory.")
  private Optional<Path> output = Optional.empty();

  @Option(names = "--all", description = "Use all shipped lessons.")
  private boolean all;

  @Option(
      names = "--simulator",
      paramLabel = "DIR",
      description =
          "With --all and -o: add the live page, with the simulator.js and NOTICES.txt in this"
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
    reject(all && name.isPresent(), "give either a lesson or --all");
    reject(source && (name.isEmpty() || output.isPresent()), "--source takes one lesson and no -o");
    reject(compiled.isPresent() && (!all || output.isEmpty()), "--simulator needs --all and -o");
    if (all) {
      return buildAll();
    }
    if (name.isEmpty()) {
      reject(output.isPresent(), "-o needs a lesson, or --all");
      LessonLoader.listing(simulator.reader()).forEach(this::print);
      return ExitCode.SUCCESS;
    }
    LessonScript lesson = LessonLoader.load(name.get(), simulator.reader());
    if (source) {
      printData(lesson.source(), context);
      return ExitCode.SUCCESS;
    }
    reject(output.filter(this::isInput).isPresent(), "-o would overwrite the lesson's file");
    int exitCode = build(name.get(), lesson, output, List.of());
    if (exitCode == ExitCode.SUCCESS && output.isEmpty()) {
      printError(
          "play it with: %s demo %s"
              .formatted(ShellQuoting.quote(context.command()), ShellQuoting.quote(name.get())));
      printError("or write it as a web page: add -o lesson.html");
    }
    return exitCode;
  }

  private int buildAll() throws ScenarioException {
    Optional<LiveSiteWriter> live = compiled.map(LiveSiteWriter::new);
    List<LessonScript> lessons = LessonLibrary.scripts(simulator.reader());
    for (LessonScript lesson : lessons) {
      int exitCode =
          build(
              lesson.name(),
              lesson,
              output.map(directory -> directory.resolve(lesson.name() + ".html")),
              lessons);
      if (exitCode != ExitCode.SUCCESS) {
        return exitCode;
      }
    }
    if (output.isPresent()) {
      write(
          output.get().resolve("index.html"),
          CoursePage.html(lessons, rehearsal(lessons.getFirst()), live.isPresent()));
    }
    if (live.isPresent()) {
      live.get().write(output.orElseThrow(), lessons);
      print("wrote " + output.orElseThrow().resolve("live.html"));
    }
    return ExitCode.SUCCESS;
  }

  private LessonRehearsal rehearsal(LessonScript lesson) {
    return new LessonRehearsal(
        lesson, seed.orElse(lesson.scenario().seed()), context.interrupted());
  }

  private int build(
      String file, LessonScript lesson, Optional<Path> page, List<LessonScript> course) {
    page.ifPresent(ReportSink::requireWritable);
    LessonRehearsal rehearsal = rehearsal(lesson);
    try {
      List<LessonProblem> problems = rehearsal.check();
      rehearsal.warnings().forEach(warning -> printError(file + ": " + warning));
      problems.forEach(
          problem -> printError(file + ":" + problem.line() + ": " + problem.message()));
      if (!problems.isEmpty()) {
        return ExitCode.CHECK_FAILED;
      }
      rehearsal
          .unshownTexts()
          .forEach(note -> printError(file + ":" + note.line() + ": note: " + note.message()));
      int paths = rehearsal.paths().size();
      print(
          file
              + ": the simulation confirms every step"
              + (paths == 1 ? "" : ", for all " + paths + " combinations of choices"));
      page.ifPresent(path -> write(path, LessonPage.html(rehearsal, course, compiled.isPresent())));
      return ExitCode.SUCCESS;
    } catch (CancellationException interrupted) {
      printError("interrupted");
      return ExitCode.INTERRUPTED;
    }
  }

  private void write(Path file, String html) {
    ReportSink.write(file, writer -> writer.print(html));
    print("wrote " + file);
  }

  private boolean isInput(Path page) {
    try {
      return Files.exists(page) && Files.isSameFile(page, Path.of(name.orElseThrow()));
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
