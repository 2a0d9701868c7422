package dev.swarmsim.simulator.audit;

import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.rehearsal.StepWords;
import dev.swarmsim.simulator.rehearsal.Unknowns;
import dev.swarmsim.simulator.text.Prose;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.ArrayList;
import java.util.EnumMap;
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
  private final AuditedSwarm swarm;
  private final Unknowns unknowns;
  private final List<ExaminedWeakness> findings;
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
      AuditedSwarm swarm,
      Unknowns unknowns,
      List<ExaminedWeakness> findings,
      Map<String, Waiver> waived,
      List<Waiver> unused,
      Optional<Change> change) {
    this.request = request;
    this.swarm = swarm;
    this.unknowns = unknowns;
    this.findings = findings;
    this.waived = waived;
    this.unused = unused;
    this.change = change;
  }

  /** Returns whether a finding that is not waived has this severity or a worse one. */
  public boolean hasFinding(Severity least) {
    return findings.stream().anyMatch(one -> one.weakness().severity().compareTo(least) <= 0);
  }

  List<ExaminedWeakness> findings() {
    return findings;
  }

  /**
   * Returns the report.
   *
   * @param showCommand returns the shell command that shows the run of the finding with an id
   */
  public Advice advice(String title, UnaryOperator<String> showCommand) {
    var blocks = new ArrayList<Block>();
    if (findings.size() > 1) {
      blocks.add(overview());
    }
    addDetails(blocks, showCommand);
    addWaivers(blocks);
    var data =
        new JsonObject()
            .put("findings", findings.stream().map(one -> json(one, showCommand)).toList())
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
    if (swarm.state().hasQuorum() && swarm.knowsServices() && request.only().isEmpty()) {
      var capacity = new CapacityReport(swarm);
      data.put("capacity", capacity.json());
      if (change.isEmpty() || request.all()) {
        blocks.addAll(capacity.blocks(request.all()));
      }
    }
    if (request.labels().isEmpty() && swarm.state().nodes().size() > 1) {
      blocks.add(
          new Block.Paragraph(
              Tone.PLAIN, "No zones were examined; --by names a label whose nodes fail together."));
    }
    Optional<ExaminedWeakness> shown =
        findings.stream().filter(one -> one.run().isPresent()).findFirst();
    shown
        .filter(one -> findings.size() > 1)
        .ifPresent(
            one ->
                blocks.add(
                    new Block.Paragraph(
                        Tone.PLAIN,
                        "The run behind this report is that of " + one.weakness().id() + ".")));
    return new Advice(
        title,
        findings.isEmpty() ? Tone.GOOD : findings.getFirst().weakness().severity().tone(),
        verdict()
            + (swarm.knowsServices()
                ? unknowns.forVerdict()
                : " Only nodes were checked: the import lacks the settings of services."),
        blocks,
        data.build(),
        shown.flatMap(ExaminedWeakness::run));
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

  private void addDetails(List<Block> blocks, UnaryOperator<String> showCommand) {
    var counts = new EnumMap<AuditRule, Integer>(AuditRule.class);
    int omitted = 0;
    for (ExaminedWeakness finding : findings) {
      Weakness weakness = finding.weakness();
      if (counts.merge(weakness.rule(), 1, Integer::sum) > MAX_DETAILS_PER_RULE
          && !request.all()
          && request.only().isEmpty()) {
        omitted++;
        continue;
      }
      blocks.add(new Block.Heading(weakness.id() + " (" + Prose.word(weakness.severity()) + ")"));
      blocks.add(new Block.Paragraph(weakness.severity().tone(), weakness.text()));
      Stream.of(
              finding.evidence(),
              cure(finding),
              stackFile(finding),
              finding.fix().isPresent() ? weakness.advice() : "")
          .filter(text -> !text.isEmpty())
          .forEach(text -> blocks.add(new Block.Paragraph(Tone.PLAIN, text)));
      var commands =
          new ArrayList<>(List.of(new Block.Command(show(weakness, showCommand), "shows it")));
      finding
          .fix()
          .ifPresent(
              fix ->
                  fix.remedy().lines().forEach(line -> commands.add(new Block.Command(line, ""))));
      blocks.add(new Block.Commands(commands));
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

  private static String cure(ExaminedWeakness finding) {
    if (finding.fix().isEmpty()) {
      String advice = finding.weakness().advice().replaceFirst("^(Or|Otherwise) ", "");
      return "No docker command fixed it on the copy."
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

  private static String stackFile(ExaminedWeakness finding) {
    return finding
        .fix()
        .map(fix -> fix.remedy().stackFile())
        .filter(text -> !text.isEmpty())
        .map(text -> "In the stack file, " + text + ".")
        .orElse("");
  }

  private static String show(Weakness weakness, UnaryOperator<String> showCommand) {
    return weakness.proof() instanceof Weakness.Visible(var words)
        ? "docker " + StepWords.join(words)
        : showCommand.apply(weakness.id());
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

  private String verdict() {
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
            : "%s%s: %s. Worst: %s."
                .formatted(
                    Prose.count(findings.size(), noun),
                    scope,
                    counts,
                    findings.getFirst().weakness().id()))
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

  private static Map<String, Object> json(
      ExaminedWeakness finding, UnaryOperator<String> showCommand) {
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
        .put("fix", finding.fix().map(AuditReport::json).orElse(null))
        .put("advice", weakness.advice())
        .build();
  }

  private static Map<String, Object> json(ExaminedWeakness.Fix fix) {
    return new JsonObject()
        .put("commands", fix.remedy().lines())
        .put("tried", fix.tried())
        .put("condition", fix.remedy().condition())
        .put("stackFile", fix.remedy().stackFile())
        .put("effects", fix.effects())
        .build();
  }
}
