package dev.swarmsim.verdict;

import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.scenario.expression.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Decides whether a run has really tested its expectations. Like the second evaluator of
 * conditions, it records facts after every event and judges afterwards. It takes the ids of steps
 * from the text, and uses no verdict of the run.
 */
final class SecondOpinion implements Observer {
  private static final Pattern ID = Pattern.compile("\\b(from|after|time|to): ([a-z][a-z0-9-]*)");

  /** Longer than the eviction of a pod from a lost node. */
  private static final long LATER_NANOS = TimeUnit.MINUTES.toNanos(8);

  private final ScenarioSpec scenario;
  private final Map<String, Long> beganNanos = new HashMap<>();
  private final Set<Long> failedCommandNanos = new HashSet<>();
  private final Set<String> existing = new HashSet<>();
  private final NavigableMap<Long, Map<Fact, Optional<Value>>> states = new TreeMap<>();
  private final long endNanos;

  private SecondOpinion(ScenarioSpec scenario) {
    this.scenario = scenario;
    var facts = new HashSet<Fact>();
    scenario.expect().claims().forEach(claim -> facts.addAll(claim.that().facts()));
    facts.remove(Fact.Plain.TIME);
    ScenarioRun run = ScenarioRun.open(scenario, RunOptions.DEFAULT.watchedBy(this));
    run.stage().afterEachEvent(() -> record(run.stage().facts(), facts));
    while (run.step()) {
      // Each event is recorded.
    }
    this.endNanos = run.end().virtualNanos();
  }

  static Optional<ScenarioSpec> read(String text) {
    try {
      return Optional.of(ScenarioRunner.reader().read("spoiled", text));
    } catch (ScenarioException invalid) {
      return Optional.empty();
    }
  }

  /** Returns why the run of a valid scenario has not tested one of its expectations. */
  static Optional<String> objection(String text) {
    var run = new SecondOpinion(read(text).orElseThrow());
    List<String> lines = text.lines().toList();
    for (Claim claim : run.scenario.expect().claims()) {
      String line = lines.get(claim.line() - 1);
      Optional<String> objection =
          line.contains("may-be-untested") ? Optional.empty() : run.objection(claim, line);
      if (objection.isPresent()) {
        return objection;
      }
    }
    for (int i = 0; i < run.scenario.steps().size(); i++) {
      Step step = run.scenario.steps().get(i);
      String line = lines.get(step.line() - 1);
      if (line.matches(".*\\b(shows|lacks): .*") && !run.worked(step, "step " + (i + 1))) {
        return Optional.of("no output was tested in " + line);
      }
    }
    return Optional.empty();
  }

  private Optional<String> objection(Claim claim, String line) {
    for (String name : claim.that().services()) {
      if (!existing.contains(name)) {
        return Optional.of(name + " never existed");
      }
    }
    for (Fact fact : claim.that().facts()) {
      // No scenario here publishes a port on which nothing ever answers.
      if (fact instanceof Fact.Answers answers && !existing.contains(":" + answers.port())) {
        return Optional.of(fact + " never answered");
      }
    }
    long fromNanos = claim.deadlineNanos();
    for (MatchResult time : ID.matcher(line).results().toList()) {
      Step step =
          scenario.steps().stream()
              .filter(one -> one.id().equals(Optional.of(time.group(2))))
              .findFirst()
              .orElseThrow();
      if (time.group(1).equals("to")) {
        if (beganNanos.getOrDefault(time.group(2), -1L) <= fromNanos) {
          return Optional.of("its span is empty, or has no end");
        }
      } else if (worked(step, "")) {
        fromNanos += beganNanos.get(time.group(2)) - claim.fromNanos();
      } else {
        return Optional.of(time.group(2) + " did not happen");
      }
    }
    if (fromNanos > endNanos && claim.form() != Claim.Form.EVENTUALLY) {
      return Optional.of("the run ended before its span");
    }
    return claim.toNanos() == Long.MAX_VALUE ? missedState(claim, fromNanos) : Optional.empty();
  }

  /** A longer run must bring the facts into no state that the condition was not tested in. */
  private Optional<String> missedState(Claim claim, long fromNanos) {
    var longer = new SecondOpinion(scenario.but().endsNanos(endNanos + LATER_NANOS).build());
    long sinceNanos = Math.max(states.firstKey(), fromNanos);
    var unseen = statesOf(claim, longer.states.tailMap(endNanos, false));
    unseen.removeAll(statesOf(claim, states.tailMap(states.floorKey(sinceNanos), true)));
    return unseen.stream()
        .findFirst()
        .map(state -> "the run ended before " + claim.that().facts() + " became " + state);
  }

  private static Set<List<Optional<Value>>> statesOf(
      Claim claim, Map<Long, Map<Fact, Optional<Value>>> recorded) {
    var all = new LinkedHashSet<List<Optional<Value>>>();
    for (Map<Fact, Optional<Value>> state : recorded.values()) {
      all.add(
          claim.that().facts().stream()
              .map(fact -> state.getOrDefault(fact, Optional.empty()))
              .toList());
    }
    return all;
  }

  private boolean worked(Step step, String defaultId) {
    Long began = beganNanos.get(step.id().orElse(defaultId));
    boolean excused =
        step.mayFail() && step.action() instanceof Action.Command command && !command.expectsExit();
    return began != null && !(excused && failedCommandNanos.contains(began));
  }

  private void record(Facts facts, Set<Fact> read) {
    var state = new HashMap<Fact, Optional<Value>>();
    for (Fact fact : read) {
      state.put(
          fact,
          facts.whyUnknown(fact).isEmpty() ? Optional.of(fact.read(facts)) : Optional.empty());
      if (fact instanceof Fact.Answers answers
          && facts.answers(answers.port(), Optional.empty()) > 0) {
        existing.add(":" + answers.port());
      }
    }
    for (Claim claim : scenario.expect().claims()) {
      for (String name : claim.that().services()) {
        if (!existing.contains(name) && exists(facts, name)) {
          existing.add(name);
        }
      }
    }
    // Of the events of one instant, the last counts.
    states.remove(facts.timeNanos());
    if (states.isEmpty() || !states.lastEntry().getValue().equals(state)) {
      states.put(facts.timeNanos(), state);
    }
  }

  private static boolean exists(Facts facts, String name) {
    return facts.running(Optional.of(name), Optional.empty()) > 0
        || (facts.whyUnknown(new Fact.Replicas(name)).isEmpty() && facts.replicas(name) > 0);
  }

  @Override
  public void faultBegan(FaultBegan step) {
    beganNanos.putIfAbsent(step.id(), step.timeNanos());
  }

  @Override
  public void commandEnded(CommandEnd end) {
    if (end.exitCode() != 0) {
      failedCommandNanos.add(end.startNanos());
    }
  }
}
