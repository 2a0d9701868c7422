package dev.swarmsim.simulator.audit;

import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.text.Prose;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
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
  private static final int MAX_DETAILS_PER_RULE = 3;

  private final Auditor.Request request;
  private final AuditedCopy copy;
  private final SurveyReport survey;
  private final List<ExaminedWeakness> findings;
  private final List<ExaminedWeakness> undecided;
  private final Map<String, Waiver> waived;
  private final List<Waiver> unused;
  private final Optional<Change> change;

  /**
   * How the findings compare with those before a command.
   *
   * @param old how many it leaves as they were
   * @param resolved the ids of those that it ends
   */
  record Change(int old, List<String> resolved) {}

  AuditReport(
      Auditor.Request request,
      AuditedCopy copy,
      List<ExaminedWeakness> examined,
      SurveyReport survey,
      Map<String, Waiver> waived,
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

  /**
   * Returns the report.
   *
   * @param showCommand returns the shell command that shows the run of the finding with an id
   */
  public Advice advice(String title, UnaryOperator<String> showCommand) {
    var blocks = new ArrayList<Block>();
    if (findings.size() > 1 && !isReview()) {
      blocks.add(overview());
    }
    if (isReview()) {
      addReview(blocks, showCommand);
    } else {
      addDetails(blocks, showCommand);
    }
    return complete(title, showCommand, blocks, true);
  }

  /** Returns the report for a page, which has room for every finding, and leads with sentences. */
  public Advice page(String title, UnaryOperator<String> showCommand) {
    var blocks = new ArrayList<Block>();
    for (List<ExaminedWeakness> same : byCause(!request.all())) {
      ExaminedWeakness finding = same.getFirst();
      Weakness weakness = finding.weakness();
      blocks.add(
          new Block.FindingCard(
              weakness.id(),
              Prose.word(weakness.severity()),
              text(same)
                  + copy.place(weakness).map(place -> " See " + place.text() + ".").orElse(""),
              played().equals(Optional.of(finding)),
              details(finding, showCommand)));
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
                    .map(
                        one ->
                            new JsonObject()
                                .put("id", one.getKey())
                                .put("reason", one.getValue().reason())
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
          .ifPresent(
              capacity -> {
                data.put("capacity", capacity.json());
                if ((change.isEmpty() && copy.hasOwnNodes()) || request.all()) {
                  blocks.addAll(capacity.blocks(request.all()));
                }
              });
    }
    copy.remarks().forEach(remark -> blocks.add(new Block.Paragraph(Tone.PLAIN, remark)));
    Optional<ExaminedWeakness> shown = played();
    shown
        .filter(one -> !isReview() && findings.size() > 1 && (withIds || undecided.contains(one)))
        .ifPresent(
            one ->
                blocks.add(
                    new Block.Paragraph(
                        Tone.PLAIN,
                        "The run behind this report is that of " + one.weakness().id() + ".")));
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

  private Block overview() {
    var groups = new LinkedHashMap<List<Object>, List<Weakness>>();
    findings.stream()
        .map(ExaminedWeakness::weakness)
        .forEach(
            one ->
                groups
                    .computeIfAbsent(List.of(one.severity(), one.rule()), key -> new ArrayList<>())
                    .add(one));
    return new Block.Table(
        List.of("severity", "rule", "concerns"),
        groups.values().stream()
            .map(
                same ->
                    new Block.Row(
                        same.getFirst().severity().tone(),
                        List.of(
                            Prose.word(same.getFirst().severity()),
                            same.getFirst().rule().id(),
                            Prose.list(same.stream().map(Weakness::subject).toList()))))
            .toList());
  }

  /** Of the findings with one rule and severity, the first gets the details. */
  private void addReview(List<Block> blocks, UnaryOperator<String> showCommand) {
    var groups = new LinkedHashMap<List<Object>, List<ExaminedWeakness>>();
    findings.forEach(
        one ->
            groups
                .computeIfAbsent(
                    List.of(one.weakness().rule(), one.weakness().severity()),
                    unused -> new ArrayList<>())
                .add(one));
    for (List<ExaminedWeakness> same : groups.values()) {
      Weakness first = same.getFirst().weakness();
      addEntry(blocks, first.id(), first.text(), same.getFirst(), showCommand);
      same.stream()
          .skip(1)
          .map(ExaminedWeakness::weakness)
          .forEach(
              one ->
                  blocks.add(
                      new Block.Paragraph(
                          one.severity().tone(),
                          "Also "
                              + one.id()
                              + place(one)
                              + (one.rule().scope() == RuleScope.PLACE
                                      || one.rule().scope() == RuleScope.GAP
                                  ? "."
                                  : ": " + one.text()))));
    }
  }

  private String place(Weakness weakness) {
    return copy.place(weakness).map(place -> " in " + place.text()).orElse("");
  }

  private void addDetails(List<Block> blocks, UnaryOperator<String> showCommand) {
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
              finding,
              showCommand);
        }
      } else if (brief && number > MAX_DETAILS_PER_RULE) {
        omitted += same.size();
      } else {
        addEntry(blocks, weakness.id(), text(same), finding, showCommand);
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
    var groups = new LinkedHashMap<List<Object>, List<ExaminedWeakness>>();
    for (ExaminedWeakness finding : findings) {
      Weakness one = finding.weakness();
      groups
          .computeIfAbsent(
              List.of(one.rule(), joined && !one.cause().isEmpty() ? one.cause() : one.id()),
              unused -> new ArrayList<>())
          .add(finding);
    }
    return groups.values();
  }

  private static String text(List<ExaminedWeakness> same) {
    return same.getFirst().weakness().text()
        + (same.size() == 1
            ? ""
            : " The same cause affects "
                + Prose.list(same.stream().skip(1).map(one -> one.weakness().subject()).toList())
                + ".");
  }

  private void addEntry(
      List<Block> blocks,
      String heading,
      String text,
      ExaminedWeakness finding,
      UnaryOperator<String> showCommand) {
    Weakness weakness = finding.weakness();
    blocks.add(
        new Block.Heading(
            heading + " (" + Prose.word(weakness.severity()) + ")" + place(weakness)));
    blocks.add(new Block.Paragraph(weakness.severity().tone(), text));
    blocks.addAll(details(finding, showCommand));
  }

  private List<Block> details(ExaminedWeakness finding, UnaryOperator<String> showCommand) {
    Weakness weakness = finding.weakness();
    var blocks = new ArrayList<Block>();
    List<String> diff = finding.fix().map(fix -> copy.diff(fix.remedy())).orElse(List.of());
    Stream.of(
            finding.evidence(),
            cure(finding),
            diff.isEmpty() ? source(finding) : "",
            finding.fix().isPresent() ? weakness.advice() : "")
        .filter(sentence -> !sentence.isEmpty())
        .forEach(sentence -> blocks.add(new Block.Paragraph(Tone.PLAIN, sentence)));
    var commands = new ArrayList<Block.Command>();
    if (!isReview()) {
      commands.add(new Block.Command(show(weakness, showCommand), "shows it"));
    }
    if (diff.isEmpty()) {
      finding
          .fix()
          .ifPresent(fix -> lines(fix).forEach(line -> commands.add(new Block.Command(line, ""))));
    } else {
      blocks.add(new Block.Patch(diff));
    }
    if (!commands.isEmpty()) {
      blocks.add(new Block.Commands(commands));
    }
    return blocks;
  }

  private List<String> lines(ExaminedWeakness.Fix fix) {
    return fix.remedy().commands().stream().map(copy.terms()::line).toList();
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
                      place(weakness),
                      weakness.text(),
                      String.join("; and on ", weakness.dependsOn()))));
    }
  }

  private String cure(ExaminedWeakness finding) {
    if (finding.weakness().rule() instanceof HarmRule) {
      return finding.weakness().advice();
    } else if (finding.fix().isEmpty()) {
      String advice = finding.weakness().advice().replaceFirst("^(Or|Otherwise) ", "");
      if (!advice.isEmpty() && (isReview() || advice.startsWith(Weakness.MANAGED))) {
        return Prose.capitalized(advice);
      }
      return "No %s command fixed it on the copy.".formatted(copy.terms().client())
          + (advice.isEmpty()
              ? ""
              : " " + Character.toUpperCase(advice.charAt(0)) + advice.substring(1));
    }
    ExaminedWeakness.Fix fix = finding.fix().get();
    return Stream.concat(
            Stream.of(
                fix.tried() ? "The fix below worked on the copy." : "The fix below was not tried.",
                fix.remedy().condition()),
            fix.effects().stream())
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(" "));
  }

  private String source(ExaminedWeakness finding) {
    return finding
        .fix()
        .map(fix -> fix.remedy().source())
        .filter(text -> !text.isEmpty())
        .map(
            text ->
                "In the "
                    + copy.terms().source()
                    + (text.startsWith("of ") ? " " : ", ")
                    + text
                    + ".")
        .orElse("");
  }

  private String show(Weakness weakness, UnaryOperator<String> showCommand) {
    return switch (weakness.proof()) {
      case Weakness.Visible(var words) -> copy.terms().line(words);
      case Weakness.Trial trial -> showCommand.apply(weakness.id());
      case Weakness.Unexamined() -> "";
    };
  }

  private void addWaivers(List<Block> blocks) {
    var ids = new LinkedHashMap<Waiver, List<String>>();
    waived.forEach((id, waiver) -> ids.computeIfAbsent(waiver, key -> new ArrayList<>()).add(id));
    if (!ids.isEmpty() || !unused.isEmpty()) {
      blocks.add(new Block.Heading("Waived"));
    }
    ids.forEach(
        (waiver, same) ->
            blocks.add(new Block.Paragraph(Tone.PLAIN, Prose.list(same) + ": " + waiver.reason())));
    unused.forEach(
        waiver ->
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
        .put("commands", lines(fix))
        .put("tried", fix.tried())
        .put("condition", fix.remedy().condition())
        .put(copy.terms().sourceField(), fix.remedy().source())
        .put("recovery", fix.remedy().isRecovery())
        .put("effects", fix.effects())
        .put("diff", copy.diff(fix.remedy()))
        .build();
  }
}
