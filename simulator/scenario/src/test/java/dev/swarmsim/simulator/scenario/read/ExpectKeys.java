package dev.swarmsim.simulator.scenario.read;

import static dev.swarmsim.simulator.scenario.read.KeyTable.object;
import static dev.swarmsim.simulator.scenario.read.KeyTable.optional;
import static dev.swarmsim.simulator.scenario.read.KeyTable.required;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.CONDITION;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.DURATION;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.TEXT;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.either;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.integer;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.words;

import java.util.List;

/** The keys under {@code expect}. */
final class ExpectKeys {
  private static final ValueSchema TIME = TEXT.as("duration or step id");

  static final KeyTable INVARIANT =
      new KeyTable(
          "Invariant",
          required("that", CONDITION, "the condition to test after every event"),
          optional("from", TIME, "the time from which it is tested", "the start"),
          optional("to", TIME, "the time until which it is tested", "the end"),
          StepKeys.MAY_BE_UNTESTED);

  static final KeyTable INSTANT =
      new KeyTable(
          "Instant",
          required("time", TIME, "the time of the test"),
          required("that", CONDITION, "the condition that must hold then"),
          StepKeys.MAY_BE_UNTESTED);

  static final KeyTable DEADLINE =
      new KeyTable(
          "Deadline",
          optional("after", TIME, "the time from which the deadline counts", "the start"),
          required("within", DURATION, "the time that is allowed"),
          required("that", CONDITION, "the condition that must become true"),
          StepKeys.MAY_BE_UNTESTED);

  static final KeyTable SETTLING =
      new KeyTable(
          "Settling",
          optional("after", TIME, "the time from which the deadline counts", "the start"),
          required("within", DURATION, "the time that is allowed"),
          optional(
              "to",
              TIME,
              "the time until which it must stay true",
              "the end of the run, which is a minute after the deadline or later unless `ends` is"
                  + " set"),
          required("that", CONDITION, "the condition that must be true from the deadline on"),
          StepKeys.MAY_BE_UNTESTED);

  static final KeyTable EFFECT =
      new KeyTable(
          "Real effect",
          required("time", TIME, "when it happened in the real cluster"),
          optional("that", CONDITION, "the condition that must turn from false to true"),
          optional("of", TEXT, "in place of `that`, the workload that had an event or a warning"),
          optional("event", TEXT, "its reason, such as `Started`; a run without it fails"),
          optional("warning", TEXT, "its reason, such as `BackOff`; a run without it is undecided"),
          optional("replicas", integer(1, 1_000_000), "how many replicas had it", "at least one"),
          optional("until", TIME, "when the warning was last repeated"),
          optional("within", DURATION, "how much earlier or later that may happen", "`30s`"));

  static final KeyTable HISTORY =
      new KeyTable(
          "History",
          required(
              "linearizable",
              words("writes", "all", "control"),
              "`writes` checks that no acknowledged write of the clients is lost, duplicated or"
                  + " reordered. `all` adds their reads and rejected operations. `control` checks"
                  + " every change to swarm objects by docker commands or clients"),
          optional(
              "budget",
              integer(1, 100_000_000_000L),
              "the steps of the search for each key, after which the result is undecided",
              "`20000000`"));

  static final KeyTable EXPECTATIONS =
      new KeyTable(
          "Expectations",
          optional(
              "always",
              either(TEXT, INVARIANT.value())
                  .list()
                  .as("list of checks and [invariants](#invariant)"),
              "what must hold after every event. `swarmsim list checks` names the checks; if none"
                  + " is listed, all run"),
          optional(
              "never",
              INVARIANT.value().list().as("list of [invariants](#invariant)"),
              "conditions that must be false after every event"),
          optional(
              "at",
              INSTANT.value().list().as("list of [instants](#instant)"),
              "conditions that must hold at one time"),
          optional(
              "eventually",
              DEADLINE.value().list().as("list of [deadlines](#deadline)"),
              "conditions that must be true at some instant before a deadline"),
          optional(
              "settles",
              SETTLING.value().list().as("list of [settlings](#settling)"),
              "conditions that must be true by a deadline, and stay true"),
          optional(
              "seen",
              EFFECT.value().list().as("list of [real effects](#real-effect)"),
              "what a real cluster did, and the run must do at about the same time"),
          optional("doubts", TEXT.list(), "open questions, which leave a replay undecided"),
          optional(
              "sometimes",
              either(
                      words(ScenarioCatalogue.marks()),
                      object(List.of(required("that", CONDITION, "the condition to reach"))))
                  .list()
                  .as("list of [marks](#marks) and `{that: CONDITION}`"),
              "what some run of a campaign should reach. The campaign reports what none has"
                  + " reached, and no run fails"),
          optional(
              "history",
              HISTORY.value(),
              "whether the operations are linearizable, checked at the end",
              "with a `workload`, its writes"));

  private ExpectKeys() {}
}
