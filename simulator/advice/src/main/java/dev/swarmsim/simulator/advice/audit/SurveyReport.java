package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Words which events a {@link Survey} has examined, and which harms it has accepted. */
record SurveyReport(List<Survey.Outcome> outcomes, Map<String, Accepted> accepted) {
  /** A harm that is no finding, and the event with which it was worst. */
  record Accepted(Event event, Harm harm) {
    String line(String id) {
      String doubt = harm.reason().doubt().map(one -> "; that depends on " + one).orElse("");
      String why =
          harm.is(Harm.Kind.GAP) ? " Such a gap ends by itself, and no rule applies to it." : "";
      return "Expected, and no finding: %s: with %s, %s%s.%s"
          .formatted(id, event.text(), harm.text(), doubt, why);
    }
  }

  /**
   * Returns the section of the report.
   *
   * @param withAccepted whether to count the accepted harms
   * @param all whether each of them gets a line with its reason
   */
  List<Block> blocks(boolean withAccepted, boolean all) {
    var lines = new ArrayList<String>();
    events(Survey.Method.PLAYED).ifPresent(text -> lines.add("Simulated: " + text + "."));
    events(Survey.Method.COMPUTED).ifPresent(text -> lines.add("Computed: " + text + "."));
    events(Survey.Method.SKIPPED)
        .ifPresent(text ->
            lines.add(
                "Only the rules have examined "
                    + text
                    + (all ? ", which cannot be simulated here." : "; --all tries every event.")));
    if (all) {
      accepted.forEach((id, one) -> lines.add(one.line(id)));
    } else if (withAccepted && !accepted.isEmpty()) {
      lines.add(acceptedText());
    }
    var blocks = new ArrayList<Block>();
    lines.forEach(line -> blocks.add(new Block.Paragraph(Tone.PLAIN, line)));
    if (!blocks.isEmpty()) {
      blocks.addFirst(new Block.Heading("Everyday events"));
    }
    return blocks;
  }

  private String acceptedText() {
    return "Not reported: %s that a sound cluster has too; --all has the details."
        .formatted(Prose.count(accepted.size(), "harm"));
  }

  /** Returns the section in one paragraph. */
  List<Block> summary() {
    long skipped = outcomes.stream().filter(one -> one.method() == Survey.Method.SKIPPED).count();
    return List.of(
        new Block.Heading("Everyday events"),
        new Block.Paragraph(
            Tone.PLAIN,
            "Examined %s%s; --all lists them, and shows every fix.%s"
                .formatted(
                    Prose.count(outcomes.size() - skipped, "event"),
                    skipped == 0 ? "" : ", and left " + skipped + " to the rules",
                    accepted.isEmpty() ? "" : " " + acceptedText())));
  }

  private Optional<String> events(Survey.Method method) {
    var targets = new TreeMap<Event.Kind, Set<String>>();
    outcomes.stream()
        .filter(one -> one.method() == method)
        .map(Survey.Outcome::event)
        .forEach(event ->
            targets
                .computeIfAbsent(event.kind(), _ -> new TreeSet<>(NaturalOrder.INSTANCE))
                .add(event.target()));
    return targets.keySet().stream()
        .map(kind -> kind.of(Prose.list(targets.get(kind))))
        .reduce((first, next) -> first + "; " + next);
  }

  void addTo(JsonObject json) {
    json.put(
        "events",
        outcomes.stream()
            .map(one ->
                new JsonObject()
                    .put("event", Prose.word(one.event().kind()))
                    .put("target", one.event().target())
                    .put("method", Prose.word(one.method()))
                    .put("harms", one.harms().stream().map(harm -> harm.json().build()).toList())
                    .build())
            .toList());
    json.put("accepted", accepted.values().stream().map(one -> one.harm().json().build()).toList());
  }
}
