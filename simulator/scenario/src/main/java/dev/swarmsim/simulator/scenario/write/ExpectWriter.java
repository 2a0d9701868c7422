package dev.swarmsim.simulator.scenario.write;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.SeenEffect;
import dev.swarmsim.simulator.scenario.SeenEvent;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.yaml.output.FlowMap;
import dev.swarmsim.simulator.scenario.yaml.output.YamlScalars;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Writes {@code expect:} and {@code verdict:}, as {@code ExpectReader} reads them. */
final class ExpectWriter {
  private static final int ITEM_COLUMN = 6;

  /** The first id of a step that runs at each time; an id is more readable than a time. */
  private final Map<Long, String> stepIds = new TreeMap<>();

  ExpectWriter(List<Step> steps) {
    for (Step step : steps) {
      if (step.id().isPresent() && step.when().isEmpty()) {
        stepIds.putIfAbsent(step.atNanos(), step.id().get());
      }
    }
  }

  /** Formats the section; empty if there are no expectations. */
  String section(ScenarioSpec scenario) {
    Expectations expect = scenario.expect();
    var text = new StringBuilder();
    text.append(always(scenario));
    list(text, "never", claims(scenario, Claim.Form.NEVER));
    list(text, "at", claims(scenario, Claim.Form.AT));
    list(text, "eventually", claims(scenario, Claim.Form.EVENTUALLY));
    list(text, "settles", claims(scenario, Claim.Form.SETTLES));
    list(
        text,
        "seen",
        Stream.concat(
                scenario.seen().stream().map(this::seen),
                scenario.seenEvents().stream().map(this::event))
            .toList());
    scenario
        .replay()
        .ifPresent(
            plan -> list(text, "doubts", plan.doubts().stream().map(YamlScalars::quoted).toList()));
    list(text, "sometimes", expect.sometimes().stream().map(ExpectWriter::sometimes).toList());
    expect
        .history()
        .ifPresent(history -> text.append("  history: ").append(history(history)).append('\n'));
    return text.isEmpty() ? "" : "expect:\n" + text;
  }

  static String verdict(ExpectedVerdict verdict) {
    return switch (verdict) {
      case ExpectedVerdict.Holds() -> "";
      case ExpectedVerdict.Breaks(var check) ->
          "verdict: " + new FlowMap().text("breaks", check) + "\n";
      case ExpectedVerdict.Fails(var signature) ->
          "verdict: {fails: " + YamlScalars.quoted(signature) + "}\n";
    };
  }

  /** Formats checks and conditions as one list; check names alone go on one line if they fit. */
  private String always(ScenarioSpec scenario) {
    List<String> names =
        scenario.expect().checks().stream()
            .map(Expectations.NamedCheck::name)
            .map(YamlScalars::inFlow)
            .toList();
    String brackets = "  always: [" + String.join(", ", names) + "]\n";
    if (!names.isEmpty()
        && claims(scenario, Claim.Form.ALWAYS).isEmpty()
        && brackets.length() <= YamlScalars.MAX_WIDTH) {
      return brackets;
    }
    var items = new ArrayList<>(names);
    items.addAll(claims(scenario, Claim.Form.ALWAYS));
    var text = new StringBuilder();
    list(text, "always", items);
    return text.toString();
  }

  private static void list(StringBuilder text, String key, List<String> items) {
    if (!items.isEmpty()) {
      text.append("  ").append(key).append(":\n");
      items.forEach(item -> text.append("    - ").append(item).append('\n'));
    }
  }

  private static FlowMap history(Expectations.History history) {
    return new FlowMap()
        .text("linearizable", history.linearizable().toString())
        .unless(
            history.budget() == Expectations.History.STANDARD.budget(),
            "budget",
            Long.toString(history.budget()));
  }

  private static String sometimes(Expectations.Sometimes sometimes) {
    return sometimes
        .that()
        .map(that -> that(new FlowMap(), that).toString())
        .orElseGet(() -> YamlScalars.inFlow(sometimes.mark().orElseThrow()));
  }

  private List<String> claims(ScenarioSpec scenario, Claim.Form form) {
    return scenario.expect().claims().stream()
        .filter(one -> one.form() == form)
        .map(one ->
            keys(one)
                .unless(!one.mayBeUntested(), Expectations.MAY_BE_UNTESTED, "true")
                .wrapped(ITEM_COLUMN))
        .toList();
  }

  private FlowMap keys(Claim claim) {
    boolean fromStart = claim.fromNanos() == 0 && claim.fromStep().isEmpty();
    boolean open = claim.toNanos() == Long.MAX_VALUE || claim.form() == Claim.Form.EVENTUALLY;
    String from = claim.fromStep().orElse(time(claim.fromNanos()));
    String to = claim.toStep().orElse(time(claim.toNanos()));
    return switch (claim.form()) {
      case ALWAYS, NEVER ->
          that(new FlowMap(), claim.that()).unless(fromStart, "from", from).unless(open, "to", to);
      case AT -> that(new FlowMap().put("time", from), claim.that());
      case EVENTUALLY, SETTLES ->
          that(
              new FlowMap()
                  .unless(fromStart, "after", from)
                  .duration("within", claim.deadlineNanos() - claim.fromNanos())
                  .unless(open, "to", to),
              claim.that());
    };
  }

  private String seen(SeenEffect effect) {
    return that(new FlowMap().put("time", time(effect.timeNanos())), effect.that())
        .duration("within", effect.withinNanos(), SeenEffect.USUAL_WITHIN_NANOS)
        .wrapped(ITEM_COLUMN);
  }

  private String event(SeenEvent event) {
    return new FlowMap()
        .put("time", time(event.timeNanos()))
        .text("of", event.workload())
        .text(event.warning() ? "warning" : "event", event.reason())
        .value("replicas", event.replicas().orElse(0), 0)
        .duration("until", event.untilNanos())
        .duration("within", event.withinNanos(), SeenEffect.USUAL_WITHIN_NANOS)
        .wrapped(ITEM_COLUMN);
  }

  private String time(long nanos) {
    String id = stepIds.get(nanos);
    return id == null ? Durations.format(nanos) : id;
  }

  private static FlowMap that(FlowMap map, Condition condition) {
    return map.put("that", YamlScalars.quoted(condition.text()));
  }
}
