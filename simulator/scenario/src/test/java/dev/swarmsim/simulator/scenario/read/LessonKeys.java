package dev.swarmsim.simulator.scenario.read;

import static dev.swarmsim.simulator.scenario.read.KeyTable.object;
import static dev.swarmsim.simulator.scenario.read.KeyTable.optional;
import static dev.swarmsim.simulator.scenario.read.KeyTable.required;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.CONDITION;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.DISTRIBUTION;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.DURATION;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.DURATION_RANGE;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.TEXT;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.either;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.integer;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.words;

import dev.swarmsim.simulator.scenario.read.KeyTable.KeyRow;
import java.util.List;
import java.util.stream.Stream;

/** The keys of a lesson file. */
final class LessonKeys {
  /** The keys that a lesson has in common with a scenario. */
  static final List<String> SHARED =
      List.of(
          "name",
          "about",
          "seed",
          "cluster",
          "settings",
          "network",
          "disk",
          "clocks",
          "images",
          "services",
          "files");

  private static final ValueSchema LINES = TEXT.as("texts").oneOrList(1, 20);
  private static final KeyRow TRIALS =
      optional(
          "trials",
          integer(1, 1000),
          "beside `election-timeouts` or `commit-times`: the number of seeds",
          "`1000`");

  private static final KeyRow IN =
      optional(
          "in",
          words("swarm"),
          "in a lesson with `beside`: this is about the swarm. Its conditions cannot name a"
              + " manager",
          "about Kubernetes");

  /** Each action, followed by the keys that may stand beside it. */
  private static final List<List<KeyRow>> OWN_ACTIONS =
      List.of(
          List.of(required("wait", DURATION, "lets time pass")),
          List.of(
              required("until", CONDITION, "waits until the condition holds"),
              optional("takes", DURATION_RANGE, "beside `until`: checks how long the wait takes"),
              IN),
          List.of(
              required(
                  "show",
                  words("swarm", "cluster", "log", "elections", "messages"),
                  "`swarm` or `cluster` shows the machines and the arithmetic of the quorum. `log`"
                      + " shows the last 60 events of the step, and `elections` its candidates,"
                      + " votes and reasons. `messages` shows appends, disk writes,"
                      + " acknowledgements and commits since the latest command or fault"),
              IN),
          List.of(
              required(
                  "edit", TEXT.as("path"), "changes one line of a file, and shows that change"),
              required("on", TEXT.as("machine"), "beside `edit`: the machine that has the file"),
              optional("below", TEXT, "beside `edit`: the start of the line that `add` follows"),
              optional("remove", TEXT, "beside `edit`: the start of the line to remove or replace"),
              optional("add", TEXT, "beside `edit`: the new line, which gets that line's indent")),
          List.of(
              required(
                  "retry",
                  StepKeys.UNTIMED.as("a command"),
                  "repeats a command every 5 s until it ends as expected, and shows the last try")),
          List.of(required("file", TEXT.as("path"), "shows one of the `files`")),
          List.of(
              required(
                  "election-timeouts",
                  DISTRIBUTION.as("durations or ranges").oneOrList(1, 6),
                  "measures the time without a leader for each timeout, as in figure 16 of the Raft"
                      + " paper"),
              TRIALS),
          List.of(
              required(
                  "commit-times",
                  integer(1, 15).as("numbers").oneOrList(1, 6),
                  "measures the time of a write for each number of managers, up to 15"),
              TRIALS));

  static final KeyTable ACTION =
      new KeyTable(
          "Action",
          OWN_ACTIONS.stream()
              .flatMap(List::stream)
              .distinct()
              .map(key ->
                  optional(
                      key.name(),
                      key.value(),
                      key.meaning(),
                      key.fallback().replace("required", "")))
              .toList());

  private static final ValueSchema ACTIONS =
      either(
              Stream.concat(OWN_ACTIONS.stream().map(KeyTable::object), Stream.of(StepKeys.UNTIMED))
                  .toArray(ValueSchema[]::new))
          .as("[actions](#action)")
          .named("action")
          .oneOrList(1, 50);

  private static final ValueSchema LAYERS =
      words("quorum", "raft", "log", "visitors", "operator", "zones", "networks", "versions")
          .oneOrList(0, 8);

  static final KeyTable BEAT =
      new KeyTable(
          "Beat",
          required("say", TEXT, "one idea, in a sentence or two"),
          optional(
              "point",
              TEXT.as("things").oneOrList(1, 9),
              "what is marked: a machine, task or service by its name, `leader`, `zone a`, `network"
                  + " front`, Kubernetes' `service db`, `quorum`, `log`, `visitors` or `operator`"),
          optional("layers", LAYERS, "the layers from here to the end of the step"),
          optional(
              "holds",
              CONDITION,
              "what the text claims; `lesson` checks it against the cluster and the drawing"),
          IN);

  private static final ValueSchema BEATS =
      either(TEXT, BEAT.value()).as("texts or [beats](#beat)").oneOrList(1, 20).named("beats");

  static final KeyTable STOP =
      new KeyTable(
          "Stop",
          Stream.concat(
                  Stream.of(
                      optional(
                          "event",
                          words(
                                  "fault",
                                  "command",
                                  "reply",
                                  "candidate",
                                  "vote",
                                  "elected",
                                  "step-down",
                                  "append",
                                  "copy",
                                  "commit",
                                  "overwrite")
                              .oneOrList(1, 11),
                          "stops when these have happened, in order. `${who}` and `point: who` mean"
                              + " the machine of the last one"),
                      optional(
                          "when",
                          CONDITION,
                          "stops when this holds; beside `event`, it must hold at the last event")),
                  BEAT.keys().stream())
              .toList());

  private static final ValueSchema STOPS = STOP.value().as("[stops](#stop)").oneOrList(1, 20);

  static final KeyTable POINT =
      new KeyTable(
          "Point",
          required("text", TEXT, "what earns the point, as the learner sees it"),
          optional("if", CONDITION, "must hold at the end of the step"),
          optional(
              "always", CONDITION, "instead of `if`: must hold after every event of the step"));

  static final KeyTable CHOICE =
      new KeyTable(
          "Choice",
          required("text", TEXT, "the alternative, as the learner sees it"),
          optional("do", ACTIONS, "what happens after the guess if the learner chooses it"),
          optional("stops", STOPS, "come before the step's own stops"));

  static final KeyTable OPTION =
      new KeyTable(
          "Option",
          required("text", TEXT, "the guess, as the learner sees it"),
          optional(
              "if", CONDITION, "the option is right only if this holds at the end of the step"),
          IN,
          optional(
              "shows",
              LINES,
              "the option is right only if the step's output contains this. With a `goal`, only the"
                  + " output of `then` counts"),
          optional(
              "why",
              BEATS,
              "without a test, the reply to a learner who guessed this. With a test, it comes"
                  + " before the step's `why` if this option is right"),
          optional(
              "otherwise",
              BEATS,
              "beside a test: the reply to a learner who guessed this, if it is wrong"));

  static final KeyTable STEP =
      new KeyTable(
          "Lesson step",
          required("title", TEXT, "the heading"),
          optional(
              "layers", LAYERS, "the optional parts of the drawing in this step", "the lesson's"),
          optional("say", BEATS, "the introduction"),
          optional(
              "file",
              TEXT.as("paths").oneOrList(1, 20),
              "`files` that are shown with the question"),
          optional(
              "choose",
              CHOICE.value().as("[choices](#choice)").oneOrList(2, 9),
              "alternatives for the learner; a lesson may have 64 combinations of them"),
          optional("ask", TEXT, "the question"),
          optional(
              "options",
              either(TEXT, OPTION.value()).as("texts or [options](#option)").oneOrList(2, 9),
              "the possible answers; one without `if` or `shows` is never right"),
          optional("task", TEXT, "what the learner must do"),
          optional("do", ACTIONS, "the actions that do the task on request"),
          optional(
              "goal",
              CONDITION,
              "the state in which the task is done, by whatever means; tested every 100 ms",
              "the learner can only run `do`"),
          optional("then", ACTIONS, "actions that show the consequences"),
          optional(
              "stops", STOPS, "the decisive moments between the guess and the result, in order"),
          optional(
              "score",
              POINT.value().as("[points](#point)").oneOrList(1, 20),
              "what earns a point, in a challenge"),
          optional("why", BEATS, "the explanation"));

  static final KeyTable LESSON =
      new KeyTable(
          "Lesson",
          required("lesson", ValueSchema.of("`1`", "const", 1), "the version of the format"),
          required("title", TEXT, "the heading"),
          optional(
              "beside",
              words("swarm"),
              "with Kubernetes: a swarm runs beside it, with the same faults. `docker` steps go to"
                  + " that swarm"),
          optional("layers", LAYERS, "the optional parts of the drawing", "all"),
          optional("setup", ACTIONS, "actions before the first step, whose output is not shown"),
          required(
              "steps",
              STEP.value().as("[steps](#lesson-step)").oneOrList(1, 50),
              "the steps, in order"),
          optional("remember", LINES, "the points of the closing summary"),
          optional(
              "next",
              LINES,
              "swarmsim commands that the terminal suggests at the end, such as `demo"
                  + " quorum-loss`"));

  private LessonKeys() {}

  static String schema() {
    Stream<KeyRow> shared =
        ScenarioKeys.SCENARIO.keys().stream().filter(key -> SHARED.contains(key.name()));
    return object(Stream.concat(LESSON.keys().stream(), shared).toList())
        .with("title", "swarmsim lesson")
        .file();
  }
}
