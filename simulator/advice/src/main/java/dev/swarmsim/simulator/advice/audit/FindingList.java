package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Lists the findings of one report, as text or for a page. Both have the same order. */
final class FindingList {
  private static final int MAX_DETAILS_PER_RULE = 3;

  /**
   * Each drawing needs its run again. This is the number of nodes and replicas that they all
   * simulate, unless that leaves none.
   */
  private static final int DRAWING_BUDGET = 5_000;

  private static final int MAX_DRAWINGS = 12;

  private final Auditor.Request request;
  private final AuditedCopy copy;
  private final List<ExaminedWeakness> findings;
  private final boolean review;
  private final FindingDetails details;

  /**
   * @param review whether it is the short report on files alone
   */
  FindingList(
      Auditor.Request request, AuditedCopy copy, List<ExaminedWeakness> findings, boolean review) {
    this.request = request;
    this.copy = copy;
    this.findings = findings;
    this.review = review;
    this.details = new FindingDetails(copy, review);
  }

  /** Returns the blocks for a terminal, which leave out the details of similar findings. */
  List<Block> forText() {
    var blocks = new ArrayList<Block>();
    if (review) {
      addReview(blocks);
      return blocks;
    }
    if (findings.size() > 1) {
      blocks.add(overview());
    }
    addDetails(blocks);
    return blocks;
  }

  /** Returns a card for each cause. */
  List<Block> forPage() {
    var blocks = new ArrayList<Block>();
    Collection<List<ExaminedWeakness>> causes = byCause(!request.all());
    List<ScenarioSpec> runs =
        causes.stream().flatMap(same -> same.getFirst().run().stream()).distinct().toList();
    int drawn =
        Math.clamp(DRAWING_BUDGET / Math.max(1, copy.events(false).size()), 1, MAX_DRAWINGS);
    for (List<ExaminedWeakness> same : causes) {
      ExaminedWeakness finding = same.getFirst();
      Weakness weakness = finding.weakness();
      List<Block> fixes = details.of(finding);
      same.stream()
          .skip(1)
          .filter(one -> one.fix().isPresent())
          .forEach(one ->
              fixes.add(new Block.Folded("The fix of " + one.weakness().id(), details.of(one))));
      blocks.add(
          new Block.FindingCard(
              weakness.id(),
              Prose.word(weakness.severity()),
              same.stream().map(one -> one.weakness().subject()).toList(),
              text(same)
                  + copy.place(weakness).map(place -> " See " + place.text() + ".").orElse(""),
              finding.evidence(),
              finding.run().filter(run -> runs.indexOf(run) < drawn).map(run -> drawing(same, run)),
              fixes));
    }
    if (runs.size() > drawn) {
      FindingDetails.say(
          blocks,
          "This page draws %s of %s runs. For another drawing, name its finding after --only."
              .formatted(drawn, runs.size()));
    }
    return blocks;
  }

  private Block.FindingRun drawing(List<ExaminedWeakness> same, ScenarioSpec run) {
    RuleScope scope = same.getFirst().weakness().rule().scope();
    long eventNanos =
        run.steps().stream()
            .skip(copy.scenario().steps().size())
            .mapToLong(Step::atNanos)
            .findFirst()
            .orElse(0);
    return new Block.FindingRun(
        run,
        eventNanos,
        scope == RuleScope.GAP || scope == RuleScope.PLACE,
        same.stream().flatMap(one -> copy.workloads(one.weakness()).stream()).toList());
  }

  private Block overview() {
    return new Block.Table(
        List.of("severity", "rule", "concerns"),
        groups(Weakness::rule).stream()
            .map(same -> same.stream().map(ExaminedWeakness::weakness).toList())
            .map(same ->
                new Block.Row(
                    same.getFirst().severity().tone(),
                    List.of(
                        Prose.word(same.getFirst().severity()),
                        same.getFirst().rule().id(),
                        Prose.list(same.stream().map(Weakness::subject).toList()))))
            .toList());
  }

  /** Of the findings with one rule and severity, the first gets the details. */
  private void addReview(List<Block> blocks) {
    for (List<ExaminedWeakness> same : groups(Weakness::rule)) {
      Weakness first = same.getFirst().weakness();
      addEntry(blocks, first.id(), first.text(), same.getFirst());
      same.stream()
          .skip(1)
          .map(ExaminedWeakness::weakness)
          .forEach(one ->
              blocks.add(
                  new Block.Paragraph(
                      one.severity().tone(),
                      "Also "
                          + one.id()
                          + place(copy, one)
                          + (one.rule().scope() == RuleScope.PLACE
                                  || one.rule().scope() == RuleScope.GAP
                              ? "."
                              : ": " + one.text()))));
    }
  }

  private void addDetails(List<Block> blocks) {
    boolean brief = !request.all() && request.only().isEmpty();
    var counts = new HashMap<AuditRule, Integer>();
    Map<AuditRule, List<String>> byRule =
        findings.stream()
            .map(ExaminedWeakness::weakness)
            .collect(
                Collectors.groupingBy(
                    Weakness::rule, Collectors.mapping(Weakness::subject, Collectors.toList())));
    int omitted = 0;
    for (List<ExaminedWeakness> same : byCause(brief)) {
      ExaminedWeakness finding = same.getFirst();
      Weakness weakness = finding.weakness();
      AuditRule rule = weakness.rule();
      int number = counts.merge(rule, 1, Integer::sum);
      List<String> subjects = byRule.get(rule);
      Optional<String> summary =
          brief && subjects.size() > 1 ? rule.summary(subjects) : Optional.empty();
      if (summary.isPresent()) {
        if (number == 1) {
          addEntry(
              blocks,
              rule.id(),
              "%s Below is %s; --only %s shows each."
                  .formatted(summary.get(), weakness.subject(), rule.id()),
              finding);
        }
      } else if (brief && number > MAX_DETAILS_PER_RULE) {
        omitted += same.size();
      } else {
        addEntry(blocks, weakness.id(), text(same), finding);
      }
    }
    if (omitted > 0) {
      blocks.add(
          new Block.Paragraph(
              Tone.PLAIN,
              "--all, or --only with a rule, shows the details of "
                  + Prose.count(omitted, "more finding")
                  + "."));
    }
  }

  /** Returns the findings of each entry: all with one cause, or just one. */
  private Collection<List<ExaminedWeakness>> byCause(boolean joined) {
    return groups(one -> joined && !one.cause().isEmpty() ? one.cause() : one.id());
  }

  private static String text(List<ExaminedWeakness> same) {
    return same.getFirst().weakness().text()
        + (same.size() == 1
            ? ""
            : " The same cause affects "
                + Prose.list(same.stream().skip(1).map(one -> one.weakness().subject()).toList())
                + ".");
  }

  private void addEntry(List<Block> blocks, String heading, String text, ExaminedWeakness finding) {
    Weakness weakness = finding.weakness();
    blocks.add(
        new Block.Heading(
            heading + " (" + Prose.word(weakness.severity()) + ")" + place(copy, weakness)));
    blocks.add(new Block.Paragraph(weakness.severity().tone(), text));
    FindingDetails.say(blocks, finding.evidence());
    blocks.addAll(details.of(finding));
  }

  static String place(AuditedCopy copy, Weakness weakness) {
    return copy.place(weakness).map(place -> " in " + place.text()).orElse("");
  }

  private Collection<List<ExaminedWeakness>> groups(Function<Weakness, Object> key) {
    return findings.stream()
        .collect(
            Collectors.groupingBy(
                one ->
                    List.of(
                        one.weakness().severity(),
                        one.weakness().rule(),
                        key.apply(one.weakness())),
                LinkedHashMap::new,
                Collectors.toList()))
        .values();
  }
}
