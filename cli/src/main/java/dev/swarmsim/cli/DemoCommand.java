package dev.swarmsim.cli;

import dev.swarmsim.cli.lesson.Lesson;
import dev.swarmsim.cli.lesson.LessonLog;
import dev.swarmsim.cli.lesson.LessonPlayer;
import dev.swarmsim.cli.lesson.Pauses;
import dev.swarmsim.cli.lesson.Scene;
import dev.swarmsim.cli.lesson.Screen;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.text.Suggestions;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Plays a lesson step by step on a simulated swarm. */
@picocli.CommandLine.Command(
    header = "Plays a step-by-step lesson on a simulated swarm.",
    footer = {
      "  swarmsim demo                         list the lessons",
      "  swarmsim demo quorum-loss             watch three managers lose their quorum",
      "  swarmsim demo quorum-loss --no-pause  print all steps without waiting for Enter",
      "  swarmsim demo quorum-loss --seed 7    vary the timing and task placement"
    })
final class DemoCommand extends CliCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "DEMO",
      description =
          "quorum-loss, leader-election, lost-worker or force-new-cluster (default: list the"
              + " lessons).")
  private Optional<String> name = Optional.empty();

  @Option(
      names = "--seed",
      paramLabel = "N",
      converter = Seeds.class,
      defaultValue = "42",
      description = "Random seed, decimal or 0x... (default: 42).")
  private long seed;

  @Option(
      names = "--no-pause",
      description = "Do not wait for Enter between steps (implied without a terminal).")
  private boolean noPause;

  private final Simulator simulator;
  private final CliContext context;

  DemoCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  @Override
  public Integer call() {
    if (name.isEmpty()) {
      Lesson.ALL.forEach(one -> print("%-18s %s".formatted(one.name(), one.about())));
      return ExitCode.HELD;
    }
    Lesson lesson = Lesson.named(name.get()).orElseThrow(() -> unknown(name.get()));
    var log = new LessonLog();
    WorldStage stage = simulator.stage(lesson.cluster(simulator.reader()), seed, log);
    var screen = new Screen(paint(context), this::print);
    screen.introduction(lesson, Seeds.format(seed));
    var player = new LessonPlayer(screen, pauses());
    if (!player.play(lesson.script().get(), new Scene(stage, log, screen))) {
      printError("interrupted");
      return ExitCode.INTERRUPTED;
    }
    screen.tryNext(context.command(), lesson.next());
    return ExitCode.HELD;
  }

  private Pauses pauses() {
    boolean enabled = !noPause && context.inputIsTerminal() && context.outputIsTerminal();
    return new Pauses(enabled, context.input(), context.interrupted(), this::print);
  }

  private static UserErrorException unknown(String name) {
    List<String> known = Lesson.ALL.stream().map(Lesson::name).toList();
    String hint =
        Suggestions.nearest(name, known)
            .map(meant -> "\n  did you mean: " + meant)
            .orElse("\n  available: " + String.join(", ", known));
    return new UserErrorException(ExitCode.USAGE, "unknown demo \"" + name + "\"" + hint);
  }
}
