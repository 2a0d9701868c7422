package dev.swarmsim.cli.learn;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.input.LessonLoader;
import dev.swarmsim.cli.learn.lesson.Pager;
import dev.swarmsim.cli.learn.lesson.Sitting;
import dev.swarmsim.cli.learn.lesson.TerminalLesson;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.experiment.ExperimentCache;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Plays a lesson step by step on a simulated Swarm or Kubernetes. */
@picocli.CommandLine.Command(
    header = "Plays a step-by-step lesson on a simulated Swarm or Kubernetes.",
    footer = {
      "  swarmsim demo  list the lessons",
      "  swarmsim demo quorum-loss  three managers lose their quorum",
      "  swarmsim demo 3  the same lesson, by its number",
      "  swarmsim demo quorum-loss --no-pause  do not wait for Enter",
      "  swarmsim demo quorum-loss --seed 7  vary the timing and the placement",
      "  swarmsim demo my-lesson.yaml  play your own lesson"
    })
public final class DemoCommand extends CliCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "LESSON",
      description = "Name or number of a lesson, or a lesson file (default: list the lessons).")
  private Optional<String> name = Optional.empty();

  @Option(
      names = "--seed",
      paramLabel = "N",
      converter = Seeds.class,
      description = "Random seed, decimal or 0x... (default: the lesson's, usually 42).")
  private Optional<Long> seed = Optional.empty();

  @Option(
      names = "--no-pause",
      description = "Do not wait for guesses, commands or Enter (implied without a terminal).")
  private boolean noPause;

  private final Simulator simulator;
  private final CliContext context;

  public DemoCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  @Override
  public Integer call() throws ScenarioException {
    if (name.isEmpty()) {
      LessonLoader.listing(simulator.reader()).forEach(this::print);
      return ExitCode.SUCCESS;
    }
    Lesson lesson = LessonLoader.load(name.get(), simulator.reader());
    long usedSeed = seed.orElse(lesson.scenario().seed());
    var cache = new ExperimentCache();
    var sitting =
        new Sitting(inputs ->
            new LessonPlay(
                    lesson,
                    simulator.stage(lesson.scenario(), usedSeed, _ -> {}),
                    usedSeed,
                    cache,
                    inputs)
                .runSetupAlone());
    boolean interactive = !noPause && context.inputIsTerminal() && context.outputIsTerminal();
    var pager = new Pager(interactive, context.keyboard(), context.interrupted(), this::print);
    try {
      new TerminalLesson(sitting, simulator.reader(), paint(context), pager)
          .run(Seeds.format(usedSeed), context.command());
      return ExitCode.SUCCESS;
    } catch (CancellationException interrupted) {
      printError("interrupted");
      return ExitCode.INTERRUPTED;
    }
  }
}
