package dev.swarmsim.cli.learn.lesson;

import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.LessonStep;
import dev.swarmsim.simulator.lessons.play.Evidence;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.lessons.play.LessonRemark;
import dev.swarmsim.simulator.lessons.play.Mistake;
import dev.swarmsim.simulator.lessons.play.Rewind;
import dev.swarmsim.simulator.lessons.play.StepResult;
import dev.swarmsim.simulator.report.DiagramLayer;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.Problem;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.scenario.write.TypedStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Plays a lesson in a terminal. Time stands still while the learner reads. */
public final class TerminalLesson {
  private static final Pattern COMMAND = Pattern.compile("(\\S+ +)?(docker|kubectl) ");

  /** How long a typed command gets to reach the goal before the next prompt. */
  private static final long ATTEMPT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Sitting sitting;
  private final ScenarioReader reader;
  private final Paint paint;
  private final Screen screen;
  private final Pager pager;
  private int evidenceShown;
  private int stopsShown;
  private int attempts;
  private List<String> quorumShown = List.of();

  /** The first guess of each step, by its number. */
  private final SortedMap<Integer, Guess> guesses = new TreeMap<>();

  private record Guess(String question, String guessed, String right) {}

  /** Thrown to leave the current step, after the learner has asked to go back. */
  private static final class Rewound extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /**
   * @param reader parses the commands that the learner types
   */
  public TerminalLesson(Sitting sitting, ScenarioReader reader, Paint paint, Pager pager) {
    this.sitting = sitting;
    this.reader = reader;
    this.paint = paint;
    this.screen = new Screen(paint);
    this.pager = pager;
  }

  /**
   * Plays to the end, or until the learner quits.
   *
   * @param program the command that starts swarmsim
   * @throws java.util.concurrent.CancellationException after Ctrl-C
   */
  public void run(String seed, String program) {
    pager.print(
        Screen.joined(
            screen.prose(play().lesson().title(), paint::strong),
            screen.prose(
                (play().lesson().both()
                        ? "Kubernetes and a swarm, simulated"
                        : "A simulated " + orchestrator().title())
                    + " with seed "
                    + seed
                    + ". Times are virtual. Columns of tables that do not fit are left"
                    + " out. At a question or task, type retry, back or q.",
                paint::faint)));
    try {
      while (play().phase() != LessonPlay.Phase.END) {
        try {
          step();
          ask("Enter continues");
          sitting.move(LessonPlay::next);
        } catch (Rewound again) {
          quorumShown = List.of();
        }
      }
      summary(program);
    } catch (Pager.Quit quit) {
      // Quitting is no error.
    }
  }

  private OrchestratorProfile orchestrator() {
    return play().stage().orchestrator();
  }

  private LessonPlay play() {
    return sitting.play();
  }

  /** Prompts for a line, and carries out the words that go back. */
  private String ask(String prompt) {
    while (true) {
      String line = pager.ask(prompt);
      if (!line.equals("retry") && !line.equals("back")) {
        return line;
      }
      if (sitting.rewind(line.equals("retry") ? Rewind.To.RETRY : Rewind.To.BACK)) {
        throw new Rewound();
      }
      pager.print(screen.prose("This is the first step."));
    }
  }

  private void step() {
    LessonStep step = play().step();
    evidenceShown = 0;
    stopsShown = 0;
    pager.print(
        screen.heading(
            play().stepNumber() + "/" + play().lesson().steps().size() + "  " + step.title(),
            play().stage().nowNanos()));
    pager.print(screen.prose(LessonRemark.joined(play().texts().say())));
    if (play().stepNumber() == 1) {
      // The first step is about a swarm that nothing has shown yet.
      pager.print(new SwarmPicture(paint).draw(play().stage().nodes()));
      play()
          .stages()
          .swarm()
          .ifPresent(swarm -> pager.print(new SwarmPicture(paint).draw(swarm.nodes())));
    }
    play().files().stream().map(screen::evidence).forEach(pager::print);
    if (play().phase() == LessonPlay.Phase.CHOOSE) {
      List<String> choices = step.choices().stream().map(LessonStep.Choice::text).toList();
      int index = pick("Choose:", choices, "takes the first").orElse(0);
      pager.print(screen.prose("Chosen: " + choices.get(index)));
      sitting.move(play -> play.choose(index));
    }
    if (play().phase() == LessonPlay.Phase.GUESS) {
      List<String> options = step.options().stream().map(LessonStep.Option::text).toList();
      OptionalInt index = pick(play().texts().ask(), options, "skips the guess");
      sitting.move(play -> play.guess(index));
    }
    catchUp();
    if (play().phase() == LessonPlay.Phase.TASK) {
      task(step.task().orElseThrow());
    }
    result(play().result().orElseThrow());
  }

  private OptionalInt pick(String question, List<String> items, String enter) {
    pager.print(Screen.joined(screen.prose(question, paint::strong), screen.numbered(items)));
    while (true) {
      String reply = ask("Type a number from 1 to " + items.size() + "; Enter alone " + enter);
      if (reply.isEmpty()) {
        return OptionalInt.empty();
      }
      if (reply.matches("[1-" + items.size() + "][.)]?")) {
        return OptionalInt.of(reply.charAt(0) - '1');
      }
      OptionalInt named = named(reply, items);
      if (named.isPresent()) {
        return named;
      }
      if (play().phase() == LessonPlay.Phase.GUESS && COMMAND.matcher(reply).lookingAt()) {
        parse(reply).ifPresent(this::look);
      }
    }
  }

  private void look(Step typed) {
    var shown = new ArrayList<Evidence>();
    sitting.move(play -> shown.addAll(play.look(typed)));
    shown.stream().map(screen::evidence).forEach(pager::print);
    if (shown.isEmpty()) {
      pager.print(
          screen.prose("Before the guess, only commands that read can run.", paint::warning));
    }
  }

  /** Returns the item that is these words, or else the only one that begins with them. */
  private static OptionalInt named(String words, List<String> items) {
    var begins = Pattern.compile(Pattern.quote(words) + "\\b", Pattern.CASE_INSENSITIVE);
    int[] matching =
        IntStream.range(0, items.size())
            .filter(i -> begins.matcher(items.get(i)).lookingAt())
            .toArray();
    return matching.length == 1
        ? OptionalInt.of(matching[0])
        : IntStream.of(matching).filter(i -> items.get(i).equalsIgnoreCase(words)).findFirst();
  }

  private void task(LessonStep.Task task) {
    pager.print(screen.prose("Your turn: " + play().texts().task(), paint::strong));
    while (play().phase() == LessonPlay.Phase.TASK) {
      String line =
          ask(
              task.goal().isPresent()
                  ? "Type a command (? shows how); Enter alone does it for you"
                  : "Enter runs it");
      if (line.isEmpty() || task.goal().isEmpty()) {
        sitting.move(LessonPlay::solve);
      } else if (line.equals("?") || line.equals("help")) {
        List<String> lines = play().solution().stream().map(TypedStep::words).toList();
        pager.print(
            screen.prose(
                "Commands begin with `%s`, and faults look like `crash %s %s`."
                        .formatted(
                            orchestrator().client(),
                            orchestrator().nodeName("m2"),
                            orchestrator().nodeName("m3"))
                    + (lines.isEmpty()
                        ? " For this task, press Enter."
                        : " For this task, type:\n  " + String.join("\n  ", lines))));
      } else {
        parse(line).ifPresent(this::attempt);
      }
      catchUp();
    }
  }

  private Optional<Step> parse(String line) {
    WorldStage stage = play().stage();
    try {
      return Optional.of(
          reader.step(
              play().lesson().scenario().cluster(),
              TypedStep.yaml(line, stage.names(), dockerNode()),
              "typed-" + ++attempts,
              0));
    } catch (IllegalArgumentException invalid) {
      pager.print(screen.prose("error: " + invalid.getMessage(), paint::bad));
    } catch (ScenarioException invalid) {
      Problem first = invalid.problems().getFirst();
      String hint = first.suggestion().map(meant -> "; did you mean: " + meant).orElse("");
      pager.print(screen.prose("error: " + first.message() + hint, paint::bad));
    }
    return Optional.empty();
  }

  /** Returns where the task's own commands run, or else the leader or any running machine. */
  private String dockerNode() {
    WorldStage stage = play().stage();
    return play().solution().stream()
        .flatMap(step ->
            step.action() instanceof Action.Command docker && docker.isDocker()
                ? Stream.of(docker.on().toString())
                : Stream.empty())
        .findFirst()
        .or(stage.facts()::leader)
        .or(() -> stage.names().stream().filter(stage::runs).findFirst())
        .orElse(stage.names().getFirst());
  }

  private void attempt(Step typed) {
    int shown = play().evidence().size();
    sitting.move(play -> {
      play.attempt(typed);
      WorldStage stage = play.stage();
      while (play.evidence().size() == shown) {
        stage.runTo(stage.nextNanos());
      }
      long deadlineNanos = stage.nowNanos() + ATTEMPT_NANOS;
      while (play.phase() == LessonPlay.Phase.TASK && stage.nextNanos() <= deadlineNanos) {
        stage.runTo(stage.nextNanos());
      }
    });
    Optional<Mistake> mistake = play().mistake();
    if (mistake.isPresent()) {
      pager.print(screen.prose(mistake.get().text(), paint::warning));
      ask("Enter undoes it");
      sitting.rewind(Rewind.To.UNDO);
      pager.print(screen.prose("Undone. " + play().texts().task()));
    } else if (play().phase() == LessonPlay.Phase.TASK) {
      catchUp();
      pager.print(screen.prose(("Not done yet. " + play().remainder()).strip(), paint::faint));
    }
  }

  /** Lets the lesson's actions finish, and prints their evidence and the stops in order. */
  private void catchUp() {
    sitting.move(LessonPlay::settle);
    List<LessonRemark> stops = play().stops();
    for (LessonRemark stop : stops.subList(stopsShown, stops.size())) {
      printEvidence(stop.atNanos());
      pager.print(screen.stop(stop));
    }
    stopsShown = stops.size();
    printEvidence(Long.MAX_VALUE);
  }

  private void printEvidence(long untilNanos) {
    List<Evidence.Timed> all = play().evidence();
    for (;
        evidenceShown < all.size() && all.get(evidenceShown).atNanos() <= untilNanos;
        evidenceShown++) {
      pager.print(screen.evidence(withoutRepeats(all.get(evidenceShown).evidence())));
    }
  }

  /** Leaves out the sentences about the quorum if they are not new, or not the subject. */
  private Evidence withoutRepeats(Evidence evidence) {
    if (!(evidence instanceof Evidence.Picture picture)) {
      return evidence;
    }
    boolean subject =
        play().step().layers().map(on -> on.contains(DiagramLayer.QUORUM)).orElse(true);
    boolean news = subject && !picture.lines().equals(quorumShown);
    quorumShown = picture.lines();
    return news ? picture : new Evidence.Picture(picture.nodes(), List.of(), List.of());
  }

  private void result(StepResult result) {
    var lines = new ArrayList<String>();
    if (!result.problems().isEmpty()) {
      lines.addAll(
          screen.prose(
              "This cluster differs from what the lesson expects in line %d, so the explanation may not fit. Type retry to try the step again."
                  .formatted(result.problems().getFirst().line()),
              paint::warning));
    }
    result.right().ifPresent(index -> lines.addAll(verdict(result, index)));
    for (int i = 0; i < result.met().size(); i++) {
      String text = play().step().score().get(i).text();
      lines.addAll(
          result.met().get(i)
              ? screen.prose("+1  " + text, paint::good)
              : screen.prose(" 0  " + text, paint::bad));
    }
    pager.print(Screen.joined(lines, screen.prose(LessonRemark.joined(result.why()))));
  }

  private List<String> verdict(StepResult result, int right) {
    List<LessonStep.Option> options = play().step().options();
    String text = options.get(right).text();
    if (play().guessed().isEmpty()) {
      return screen.prose("Result: " + text, paint::strong);
    }
    int guessed = play().guessed().getAsInt();
    guesses.putIfAbsent(
        play().stepNumber(), new Guess(play().texts().ask(), options.get(guessed).text(), text));
    return guessed == right
        ? screen.prose("You guessed right: " + text, paint::good)
        : Screen.joined(
            screen.prose("Not what you guessed. Result: " + text, paint::strong),
            screen.prose(LessonRemark.joined(result.replies().get(guessed))));
  }

  private void summary(String program) {
    Lesson lesson = play().lesson();
    pager.print(
        screen.heading(
            lesson.remember().isEmpty() ? "The end" : "What to remember",
            play().stage().nowNanos()));
    pager.print(screen.numbered(lesson.remember()));
    int maxPoints = lesson.steps().stream().mapToInt(step -> step.score().size()).sum();
    if (maxPoints > 0) {
      pager.print(List.of("Score: " + play().points() + " of " + maxPoints + "."));
    }
    List<Guess> wrong =
        guesses.values().stream().filter(guess -> !guess.guessed().equals(guess.right())).toList();
    if (!guesses.isEmpty()) {
      pager.print(
          List.of(
              "Right guesses: " + (guesses.size() - wrong.size()) + " of " + guesses.size() + "."));
    }
    for (Guess guess : wrong) {
      pager.print(
          screen.prose(
              "%s\n  You guessed: %s\n  Result: %s"
                  .formatted(guess.question(), guess.guessed(), guess.right())));
    }
    if (!lesson.next().isEmpty()) {
      pager.print(
          Screen.joined(
              List.of("Try next:"),
              lesson.next().stream()
                  .map(next -> "  " + paint.typed(program + " " + next))
                  .toList()));
    }
  }
}
