package dev.swarmsim.simulator.advice.survive;

import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.rehearsal.NodeInventory;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Words a {@link SurvivalTable}. */
public final class SurvivalAdvice<N> {
  private static final int MAX_ROWS_PER_KIND = 6;
  private static final int MAX_WEAK_POINTS = 10;
  private static final int MAX_MATRIX_NODES = 120;

  private final SurvivalTable<N> table;
  private final boolean all;
  private final String unit;
  private final Map<List<String>, LossOutcome> byParts = new HashMap<>();
  private final List<Block> blocks = new ArrayList<>();

  private SurvivalAdvice(SurvivalTable<N> table, boolean all) {
    this.table = table;
    this.unit = table.state().words().unit();
    this.all = all || table.cases().size() == 1;
    table.cases().forEach(one -> byParts.put(one.loss().parts(), one.outcome()));
  }

  /**
   * Returns the advice.
   *
   * @param all whether every failure gets a row, instead of only those that show something new
   */
  public static <N> Advice of(SurvivalTable<N> table, boolean all) {
    return new SurvivalAdvice<>(table, all).advice();
  }

  private Advice advice() {
    List<String> weak = WeakPoints.of(table);
    blocks.add(
        new Block.Table(List.of("losing", "quorum", "fullest node after", "services"), rows()));
    if (table.cases().stream().anyMatch(SurvivalTable.Case::varies)) {
      blocks.add(
          new Block.Paragraph(
              Tone.PLAIN,
              "* Which "
                  + unit
                  + "s find room depends on timing; this is the worst outcome found."));
    }
    if (table.cases().size() == 1) {
      table
          .cases()
          .getFirst()
          .outcome()
          .shortages()
          .forEach(shortage ->
              blocks.add(
                  new Block.Paragraph(Tone.PLAIN, shortage.brief() + ": " + shortage.reason())));
    }
    if (!weak.isEmpty()) {
      blocks.add(new Block.Heading("Weak points"));
      int shown = all ? weak.size() : MAX_WEAK_POINTS;
      weak.stream()
          .limit(shown)
          .forEach(text -> blocks.add(new Block.Paragraph(Tone.WARNING, text)));
      if (weak.size() > shown) {
        blocks.add(
            new Block.Paragraph(Tone.PLAIN, "and " + (weak.size() - shown) + " more (--all)"));
      }
    }
    addAlreadyShort();
    table.study().assumptions().forEach(text -> blocks.add(new Block.Paragraph(Tone.PLAIN, text)));
    addMatrix();
    addRuns();
    Map<String, Object> data =
        new JsonObject()
            .put("harmful", table.harmful().size())
            .put("weakPoints", weak)
            .put("failures", table.cases().stream().map(this::json).toList())
            .build();
    String examined = Prose.count(table.cases().size(), "failure");
    List<String> doubts =
        table.cases().stream().flatMap(one -> one.outcome().undecided().stream()).toList();
    String harmless =
        table.cases().stream().allMatch(one -> one.outcome().accepted().isEmpty())
            ? "The quorum holds and every " + unit + " finds a new place"
            : "No further lasting harm";
    String verdict =
        weak.isEmpty()
            ? (doubts.isEmpty() ? harmless : "No lasting harm is certain")
                + " ("
                + examined
                + " examined)."
            : "Lasting harm in %s of %s. Weakest: %s."
                .formatted(table.harmful().size(), examined, weak.getFirst());
    return new Advice(
            "Which failures hurt?",
            table.cases().getFirst().outcome().tone(),
            verdict,
            blocks,
            data,
            table.verified().stream()
                .findFirst()
                .flatMap(SurvivalTable.Case::run)
                .map(LossRun::scenario))
        .dependingOn(doubts);
  }

  /** A kind of failure, such as "2 nodes", and the reason why some of them share a row. */
  private record Fold(String kind, String reason) {}

  private List<Block.Row> rows() {
    var rows = new ArrayList<Block.Row>();
    var shown = new HashMap<String, Integer>();
    var folded = new LinkedHashMap<Fold, List<LossOutcome>>();
    for (SurvivalTable.Case<N> one : table.cases()) {
      String kind = Prose.count(one.loss().parts().size(), one.loss().unit());
      boolean adds = addsHarm(one);
      if (all || (adds && shown.merge(kind, 1, Integer::sum) <= MAX_ROWS_PER_KIND)) {
        rows.add(row(one));
      } else {
        String reason =
            adds
                ? "no worse than above (--all)"
                : one.outcome().tone() == Tone.GOOD
                    ? "all recover"
                    : findings(one.outcome()).isEmpty() ? "undecided" : "as when each fails alone";
        folded.computeIfAbsent(new Fold(kind, reason), _ -> new ArrayList<>()).add(one.outcome());
      }
    }
    folded.forEach((fold, outcomes) -> rows.add(row(fold, outcomes)));
    return rows;
  }

  /** Returns whether a failure does harm that none of its parts does alone. */
  private boolean addsHarm(SurvivalTable.Case<N> one) {
    var harm = new HashSet<>(findings(one.outcome()));
    if (one.loss().parts().size() > 1) {
      one.loss().parts().stream()
          .map(List::of)
          .filter(byParts::containsKey)
          .flatMap(part -> findings(byParts.get(part)).stream())
          .forEach(harm::remove);
    }
    return !harm.isEmpty();
  }

  private static List<String> findings(LossOutcome outcome) {
    return Stream.concat(outcome.harm().stream(), outcome.warnings(false).stream()).toList();
  }

  private Block.Row row(SurvivalTable.Case<N> one) {
    LossOutcome outcome = one.outcome();
    Loss<N> loss = one.loss();
    List<String> services =
        Stream.concat(
                outcome.shortages().stream()
                    .sorted(Comparator.comparing(shortage -> shortage.running() > 0))
                    .map(shortage -> shortage.brief() + (shortage.certain() ? "" : " (undecided)")),
                Stream.concat(
                    outcome.others().stream().map(Harm::effect), outcome.warnings().stream()))
            .toList();
    String unharmed =
        outcome.quorum()
            ? (outcome.undecided().isEmpty() ? "all recover" : "undecided")
            : "keep running; nothing can be changed";
    return new Block.Row(
        outcome.tone(),
        List.of(
            loss.name()
                + (loss.unit().equals(Loss.NODE)
                    ? ""
                    : " (" + Prose.count(loss.nodes().size(), "node") + ")"),
            outcome.keepsQuorum() ? "kept" : "LOST",
            fullest(List.of(outcome)),
            (services.isEmpty() ? unharmed : Prose.list(services)) + (one.varies() ? " *" : "")));
  }

  private Block.Row row(Fold fold, List<LossOutcome> outcomes) {
    long lost = outcomes.stream().filter(outcome -> !outcome.keepsQuorum()).count();
    return new Block.Row(
        outcomes.getFirst().tone(),
        List.of(
            fold.kind() + ", " + Prose.count(outcomes.size(), "case"),
            lost == 0 ? "kept" : "LOST in " + lost,
            fullest(outcomes),
            fold.reason()));
  }

  private String fullest(List<LossOutcome> outcomes) {
    return outcomes.stream()
        .flatMap(outcome -> outcome.fullest().stream())
        .max(LossOutcome.Fill.ORDER)
        .map(fill -> fill.brief(unit))
        .orElse("-");
  }

  private void addAlreadyShort() {
    List<String> names = table.study().alreadyShort();
    if (!names.isEmpty()) {
      blocks.add(
          new Block.Paragraph(
              Tone.WARNING, "Short of " + unit + "s before any failure: " + Prose.list(names)));
    }
  }

  private void addMatrix() {
    NodeInventory<N> state = table.state();
    List<String> names = state.nodes().stream().filter(state::isUp).map(state::name).toList();
    if (names.size() < 2 || names.size() > MAX_MATRIX_NODES) {
      return;
    }
    var rows = new ArrayList<List<Block.Paragraph>>();
    for (String name : names) {
      var cells = new ArrayList<Block.Paragraph>();
      for (String other : names.subList(0, rows.size() + 1)) {
        List<String> parts = Stream.of(other, name).distinct().toList();
        LossOutcome outcome = byParts.get(parts);
        if (outcome == null) {
          return;
        }
        cells.add(
            new Block.Paragraph(
                outcome.tone(),
                String.join(" + ", parts)
                    + ": "
                    + (outcome.tone() == Tone.GOOD
                        ? "all recover"
                        : Prose.list(findings(outcome)))));
      }
      rows.add(cells);
    }
    blocks.add(new Block.Matrix(names, rows));
  }

  private void addRuns() {
    List<SurvivalTable.Case<N>> verified = table.verified();
    if (verified.isEmpty()) {
      return;
    }
    blocks.add(new Block.Heading("Full runs"));
    long agreeing = verified.stream().filter(one -> one.run().orElseThrow().agrees()).count();
    blocks.add(
        new Block.Paragraph(
            Tone.PLAIN,
            "%s of %s ended as computed. The worst is that of %s."
                .formatted(
                    agreeing,
                    Prose.count(verified.size(), "full run"),
                    verified.getFirst().loss().name())));
    for (SurvivalTable.Case<N> one : verified) {
      LossRun run = one.run().orElseThrow();
      if (!run.agrees()) {
        blocks.add(
            new Block.Paragraph(
                Tone.WARNING,
                "%s: computed %s, but the run ended with %s"
                    .formatted(one.loss().name(), harm(run.expected()), harm(run.outcome()))));
      }
      if (!run.bystanders().isEmpty()) {
        blocks.add(
            new Block.Paragraph(
                Tone.WARNING,
                "%s: healthy nodes found another manager too late and were marked down for a while, which restarted their tasks: %s"
                    .formatted(one.loss().name(), Prose.list(run.bystanders()))));
      }
    }
    blocks.addAll(verified.getFirst().run().orElseThrow().pictures());
  }

  private static String harm(LossOutcome outcome) {
    return outcome.isHarmful() ? Prose.list(outcome.harm()) : "no harm";
  }

  private Map<String, Object> json(SurvivalTable.Case<N> one) {
    LossOutcome outcome = one.outcome();
    var json =
        new JsonObject()
            .put("losing", one.loss().parts())
            .put("nodes", one.loss().nodes().stream().map(table.state()::name).toList())
            .put("quorum", outcome.keepsQuorum())
            .put("short", outcome.shortages().stream().map(SurvivalAdvice::json).toList())
            .put("interrupted", outcome.interrupted())
            .put("withoutData", outcome.withoutData())
            .put("harms", outcome.harms().stream().map(harm -> harm.json().build()).toList())
            .put("dependsOnTiming", one.varies());
    if (outcome.isTimed()) {
      var seconds = new JsonObject();
      outcome.gapNanos().forEach((name, nanos) -> seconds.put(name, Prose.seconds(nanos)));
      json.put("gapSeconds", seconds.build());
    }
    if (!outcome.undecided().isEmpty()) {
      json.put("undecided", outcome.undecided());
    }
    outcome
        .fullest()
        .ifPresent(fill ->
            json.put(
                "fullest",
                new JsonObject()
                    .put("node", fill.node())
                    .put("percent", fill.percent())
                    .put("resource", fill.resource())
                    .put("tasks", fill.tasks())
                    .build()));
    one.run()
        .ifPresent(run ->
            json.put(
                "run",
                new JsonObject()
                    .put("agrees", run.agrees())
                    .put("healthyNodesMarkedDown", run.bystanders())
                    .build()));
    return json.build();
  }

  private static Map<String, Object> json(LossOutcome.Shortage shortage) {
    return new JsonObject()
        .put("service", shortage.service())
        .put("running", shortage.running())
        .put("desired", shortage.desired())
        .put("reason", shortage.reason())
        .build();
  }
}
