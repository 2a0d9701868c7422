package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result of a check, and its wording. */
public final class AuditReport {

  private final Auditor.Request request;
  private final AuditedCopy copy;
  private final SurveyReport survey;
  private final List<ExaminedWeakness> findings;
  private final List<ExaminedWeakness> undecided;
  private final Map<String, Waived> waived;
  private final List<Waiver> unused;
  private final Optional<Change> change;

  /**
   * How the findings compare with those before a command.
   *
   * @param old how many it leaves as they were
   * @param resolved the ids of those that it ends
   */
  record Change(int old, List<String> resolved) {}

  /** A weakness that the user accepts. */
  record Waived(Weakness weakness, Waiver waiver) {}

  AuditReport(
      Auditor.Request request,
      AuditedCopy copy,
      List<ExaminedWeakness> examined,
      SurveyReport survey,
      Map<String, Waived> waived,
      List<Waiver> unused,
      Optional<Change> change) {
    this.request = request;
    this.copy = copy;
    this.survey = survey;
    this.findings = examined.stream().filter(one -> one.weakness().isDecided()).toList();
    this.undecided = examined.stream().filter(one -> !one.weakness().isDecided()).toList();
    this.waived = waived;
    this.unused = unused;
    this.change = change;
  }

  /** Returns whether a finding that is not waived has this severity or a worse one. */
  public boolean hasFinding(Severity least) {
    return reaches(findings, least);
  }

  /** Returns whether such a finding may exist, but depends on something that the copy lacks. */
  public boolean isUndecided(Severity least) {
    return reaches(undecided, least);
  }

  private static boolean reaches(List<ExaminedWeakness> all, Severity least) {
    return all.stream().anyMatch(one -> one.weakness().severity().compareTo(least) <= 0);
  }

  /** Returns the findings, the worst first. */
  public List<ExaminedWeakness> findings() {
    return findings;
  }

  /** Returns the results that depend on something that the copy lacks. */
  public List<ExaminedWeakness> undecided() {
    return undecided;
  }

  /** Returns the findings, then the undecided results, then the waived ones. */
  public List<ReportedFinding> reported() {
    var all = new ArrayList<ReportedFinding>();
    findings.forEach(one -> all.add(reported(one.weakness(), lines(one), Optional.empty())));
    undecided.forEach(one -> all.add(reported(one.weakness(), lines(one), Optional.empty())));
    waived
        .values()
        .forEach(one ->
            all.add(
                reported(
                    one.weakness(),
                    List.of(one.weakness().text()),
                    Optional.of(one.waiver().reason()))));
    return all;
  }

  private ReportedFinding reported(Weakness weakness, List<String> lines, Optional<String> waiver) {
    return new ReportedFinding(
        weakness.id(),
        Optional.of(weakness.rule()),
        weakness.severity(),
        copy.place(weakness),
        lines,
        weakness.dependsOn(),
        waiver);
  }

  private List<String> lines(ExaminedWeakness finding) {
    Weakness weakness = finding.weakness();
    var lines = new ArrayList<>(List.of(weakness.text(), finding.evidence()));
    if (finding.fix().isPresent()) {
      Remedy remedy = finding.fix().get().remedy();
      List<String> diff = copy.diff(remedy);
      lines.add(remedy.condition());
      lines.addAll(diff);
      if (diff.isEmpty() || copy.place(weakness).isEmpty()) {
        remedy.commands().forEach(words -> lines.add(copy.terms().line(words)));
      }
    }
    lines.add(weakness.advice());
    lines.removeIf(String::isEmpty);
    return lines;
  }

  /**
   * Returns the report.
   *
   * @param showCommand returns the shell command that shows the run of the finding with an id
   */
  public Advice advice(String title, UnaryOperator<String> showCommand) {
    return complete(
        title, showCommand, new FindingList(request, copy, findings, isReview()).forText(), true);
  }

  /**
   * Returns the report for a page, which has room for every finding, and leads with sentences.
   *
   * @param rules all that the orchestrator has
   */
  public Advice page(String title, UnaryOperator<String> showCommand, List<AuditRule> rules) {
    List<Block> blocks = new FindingList(request, copy, findings, isReview()).forPage();
    // A harm that no rule explains may be of a kind that one of them is named after.
    boolean explained =
        findings.stream().noneMatch(one -> one.weakness().rule() instanceof HarmRule);
    if (explained
        && request.only().isEmpty()
        && change.isEmpty()
        && copy.hasQuorum()
        && doubts().isEmpty()) {
      List<String> ids =
          Stream.concat(findings.stream().map(one -> one.weakness().id()), waived.keySet().stream())
              .toList();
      List<String> silent =
          rules.stream()
              .filter(rule -> !rule.concernsAll())
              .map(AuditRule::id)
              .filter(rule -> ids.stream().noneMatch(id -> id.startsWith(rule + ":")))
              .toList();
      blocks.add(
          new Block.Folded(
              Prose.count(silent.size(), "rule") + " without a finding",
              List.of(
                  new Block.Paragraph(
                      Tone.PLAIN, String.join(", ", silent) + "." + copy.caveat()))));
    }
    return complete(title, showCommand, blocks, false);
  }

  /**
   * Returns whether it is the short report on files alone, whose author has no cluster to type
   * commands on.
   */
  private boolean isReview() {
    return !copy.hasOwnNodes() && !request.all() && request.only().isEmpty();
  }

  private Optional<ExaminedWeakness> played() {
    return Stream.concat(findings.stream(), undecided.stream())
        .filter(one -> one.run().isPresent())
        .findFirst();
  }

  private Advice complete(
      String title, UnaryOperator<String> showCommand, List<Block> blocks, boolean withIds) {
    addUndecided(blocks);
    addWaivers(blocks);
    var data =
        new JsonObject()
            .put("findings", findings.stream().map(one -> json(one, showCommand)).toList())
            .put("undecided", doubts())
            .put(
                "undecidedFindings", undecided.stream().map(one -> json(one, showCommand)).toList())
            .put(
                "waived",
                waived.entrySet().stream()
                    .map(one ->
                        new JsonObject()
                            .put("id", one.getKey())
                            .put("reason", one.getValue().waiver().reason())
                            .build())
                    .toList())
            .put(
                "unusedWaivers",
                unused.stream().map(waiver -> waiver.findings().toString()).toList());
    change.ifPresent(
        since -> data.put("unchangedFindings", since.old()).put("resolved", since.resolved()));
    survey.addTo(data);
    blocks.addAll(isReview() ? survey.summary() : survey.blocks(change.isEmpty(), request.all()));
    if (request.only().isEmpty()) {
      copy.capacity()
          .ifPresent(capacity -> {
            data.put("capacity", capacity.json());
            if ((change.isEmpty() && copy.hasOwnNodes()) || request.all()) {
              blocks.addAll(capacity.blocks(request.all()));
            }
          });
    }
    copy.remarks().forEach(remark -> blocks.add(new Block.Paragraph(Tone.PLAIN, remark)));
    Optional<ExaminedWeakness> shown = played();
    shown.ifPresent(one -> {
      FindingDetails.say(blocks, "To see the run behind a finding, name the finding after --only:");
      blocks.add(
          new Block.Commands(
              List.of(new Block.Command(showCommand.apply(one.weakness().id()), ""))));
    });
    return new Advice(
        title,
        findings.isEmpty()
            ? (doubts().isEmpty() ? Tone.GOOD : Tone.WARNING)
            : findings.getFirst().weakness().severity().tone(),
        verdict(withIds) + copy.caveat(),
        blocks,
        data.build(),
        shown.flatMap(ExaminedWeakness::run),
        doubts());
  }

  private List<String> doubts() {
    return undecided.stream()
        .flatMap(one -> one.weakness().dependsOn().stream())
        .distinct()
        .toList();
  }

  private void addUndecided(List<Block> blocks) {
    if (!doubts().isEmpty()) {
      blocks.add(new Block.Heading("Undecided"));
    }
    Map<Boolean, List<Weakness>> byLack =
        undecided.stream()
            .map(ExaminedWeakness::weakness)
            .collect(Collectors.partitioningBy(one -> one.proof() instanceof Weakness.Unexamined));
    if (!byLack.get(true).isEmpty()) {
      blocks.add(
          new Block.Paragraph(
              Tone.WARNING,
              "Not fully examined: "
                  + byLack.get(true).stream().map(Weakness::id).collect(Collectors.joining(", "))
                  + "."));
    }
    for (Weakness weakness : byLack.get(false)) {
      blocks.add(
          new Block.Paragraph(
              Tone.WARNING,
              "%s (%s)%s: %s That depends on %s."
                  .formatted(
                      weakness.id(),
                      Prose.word(weakness.severity()),
                      FindingList.place(copy, weakness),
                      weakness.text(),
                      String.join("; and on ", weakness.dependsOn()))));
    }
  }

  private String show(Weakness weakness, UnaryOperator<String> showCommand) {
    return switch (weakness.proof()) {
      case Weakness.Visible(var words) -> copy.terms().line(words);
      case Weakness.Trial trial -> showCommand.apply(weakness.id());
      case Weakness.Observed() -> showCommand.apply(weakness.id());
      case Weakness.Unexamined() -> "";
    };
  }

  private void addWaivers(List<Block> blocks) {
    var ids = new LinkedHashMap<Waiver, List<String>>();
    waived.forEach((id, one) -> ids.computeIfAbsent(one.waiver(), _ -> new ArrayList<>()).add(id));
    if (!ids.isEmpty() || !unused.isEmpty()) {
      blocks.add(new Block.Heading("Waived"));
    }
    ids.forEach((waiver, same) ->
        blocks.add(new Block.Paragraph(Tone.PLAIN, Prose.list(same) + ": " + waiver.reason())));
    unused.forEach(waiver ->
        blocks.add(
            new Block.Paragraph(
                Tone.WARNING, "The waiver " + waiver.findings() + " matches no finding.")));
  }

  private String verdict(boolean withIds) {
    String noun = change.isPresent() ? "new finding" : "finding";
    String counts =
        findings.stream()
            .collect(
                Collectors.groupingBy(
                    one -> one.weakness().severity(), TreeMap::new, Collectors.counting()))
            .entrySet()
            .stream()
            .map(count -> count.getValue() + " " + Prose.word(count.getKey()))
            .collect(Collectors.joining(", "));
    String scope =
        request.only().isEmpty()
            ? ""
            : " for " + Prose.list(request.only().stream().map(FindingPattern::toString).toList());
    return (findings.isEmpty()
            ? "No " + noun + "s" + scope + "."
            : "%s%s: %s.%s"
                .formatted(
                    Prose.count(findings.size(), noun),
                    scope,
                    counts,
                    withIds ? " Worst: " + findings.getFirst().weakness().id() + "." : ""))
        + (doubts().isEmpty()
            ? ""
            : " Undecided: %s depends on %s%s."
                .formatted(
                    findings.isEmpty() ? "this" : "the rest",
                    doubts().getFirst(),
                    doubts().size() > 1 ? "; and on " + (doubts().size() - 1) + " more" : ""))
        + (waived.isEmpty() ? "" : " Waived: " + waived.size() + ".")
        + change
            .filter(since -> since.old() > 0)
            .map(since -> " As before: " + since.old() + ".")
            .orElse("")
        + change
            .filter(since -> !since.resolved().isEmpty())
            .map(since -> " Resolved: " + Prose.list(since.resolved()) + ".")
            .orElse("");
  }

  private Map<String, Object> json(ExaminedWeakness finding, UnaryOperator<String> showCommand) {
    Weakness weakness = finding.weakness();
    return new JsonObject()
        .put("id", weakness.id())
        .put("rule", weakness.rule().id())
        .put("subject", weakness.subject())
        .put("severity", Prose.word(weakness.severity()))
        .put("text", weakness.text())
        .put("evidence", finding.evidence())
        .put("run", finding.run().isPresent())
        .put("show", show(weakness, showCommand))
        .put("fix", finding.fix().map(this::json).orElse(null))
        .put("advice", weakness.advice())
        .put("dependsOn", weakness.dependsOn())
        .put("source", copy.place(weakness).map(SourcePlace::json).orElse(null))
        .build();
  }

  private Map<String, Object> json(ExaminedWeakness.Fix fix) {
    return new JsonObject()
        .put("commands", fix.remedy().commands().stream().map(copy.terms()::line).toList())
        .put("tried", fix.tried())
        .put("condition", fix.remedy().condition())
        .put(copy.terms().sourceField(), fix.remedy().source())
        .put("recovery", fix.remedy().isRecovery())
        .put("effects", fix.effects())
        .put("diff", copy.diff(fix.remedy()))
        .build();
  }
}
