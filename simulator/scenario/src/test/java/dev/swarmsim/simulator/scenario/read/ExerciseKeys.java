package dev.swarmsim.simulator.scenario.read;

import static dev.swarmsim.simulator.scenario.read.KeyTable.optional;
import static dev.swarmsim.simulator.scenario.read.KeyTable.required;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.CONDITION;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.DURATION;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.TEXT;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.TEXTS;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.integer;

import dev.swarmsim.simulator.scenario.read.KeyTable.KeyRow;

/** The keys under {@code exercise}. */
final class ExerciseKeys {
  private static final KeyRow ON = required("on", TEXT, "the name of the machine");
  private static final KeyRow SHELL = required("shell", TEXT, "what is typed into its terminal");

  static final KeyTable GOAL =
      new KeyTable(
          "Goal",
          required("text", TEXT, "the goal, as the student sees it"),
          optional("if", CONDITION, "must hold in the end"),
          optional("always", CONDITION, "instead of `if`: must hold all the time from the start"),
          optional(
              "ends",
              ValueSchema.words("healthy"),
              "instead of `if`: all nodes, programs, replicas and ports must work in the end"),
          optional(
              "keeps",
              ValueSchema.words("all"),
              "instead of `if`: nothing that existed at the start may be lost, recreated or"
                  + " changed"),
          optional(
              "except",
              TEXTS,
              "what `ends` or `keeps` leaves out, such as `w1` or `settings of web`"),
          optional(
              "docker", TEXT, "instead of `if`: a reading command that must succeed in the end"),
          optional("kubectl", TEXT, "like `docker`, on Kubernetes"),
          optional("shows", TEXTS, "what the output of that command must contain"),
          optional("lacks", TEXTS, "what it must not contain"));

  static final KeyTable LINE = new KeyTable("Line", ON, SHELL);

  static final KeyTable TYPED =
      new KeyTable("Typed line", required("at", DURATION, "when it was typed"), ON, SHELL);

  static final KeyTable ANSWER =
      new KeyTable(
          "Answer",
          optional("by", TEXT, "the name that the student has given"),
          optional("hints", integer(0, 20), "how many hints the page has shown", "`0`"),
          required("until", DURATION, "when it was handed in"),
          optional("lines", TYPED.value().oneOrList(), "at most 2,000 lines, in order of time"));

  static final KeyTable EXERCISE =
      new KeyTable(
          "Exercise",
          required("title", TEXT, "the heading above the task, which is the scenario's `about`"),
          required("start", DURATION, "when the student takes over, after all steps"),
          required("goals", GOAL.value().oneOrList(), "1 to 20 goals, which must all be met"),
          optional("stays", DURATION, "for how long all goals must be met together", "`1m`"),
          optional("hints", TEXTS, "up to 20 hints, which the student can open one by one"),
          optional(
              "cause",
              TEXT,
              "what was wrong. It is shown once the exercise is solved; until then, the steps are"
                  + " hidden and `explain` is refused"),
          optional(
              "faults", TEXTS, "the faults that the student may type, such as `restart`", "none"),
          optional("gone", TEXTS, "machines that are off for good, so that no fault may name them"),
          optional(
              "solution",
              LINE.value().oneOrList(),
              "lines that solve it, one after another. `swarmsim run` tests them, and links leave"
                  + " them out"),
          optional("answer", ANSWER.value(), "what a student has typed; Share writes it"));

  private ExerciseKeys() {}
}
