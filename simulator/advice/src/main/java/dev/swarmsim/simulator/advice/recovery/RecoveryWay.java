package dev.swarmsim.simulator.advice.recovery;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.rehearsal.NodeInventory;
import dev.swarmsim.simulator.advice.rehearsal.Pictures;
import dev.swarmsim.simulator.advice.rehearsal.Runs;
import dev.swarmsim.simulator.advice.rehearsal.ServiceImpact;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One way to restore a quorum, with what its runs have shown.
 *
 * @param name its name in JSON
 * @param caveats losses that no run can show
 */
public record RecoveryWay(
    String name, String heading, Runs<RecoveryResult> runs, List<Block.Paragraph> caveats) {

  /** Returns the run that is shown: one that fails, else the one with the most harm. */
  public RecoveryResult worst() {
    return runs.worst(
        Comparator.comparing((RecoveryResult run) -> !run.works())
            .thenComparingLong(
                run -> run.losses().stream().filter(loss -> loss.tone() == Tone.BAD).count())
            .thenComparingInt(run -> run.losses().size()));
  }

  private Optional<Runs<RecoveryResult>> where(boolean works) {
    return runs.having(run -> Optional.of(run).filter(one -> one.works() == works));
  }

  /** Returns whether the way works in any run. */
  public boolean works() {
    return where(true).isPresent();
  }

  /** Returns the run whose steps are printed; one that fails may have skipped some. */
  private RecoveryResult instructions() {
    return where(true).orElse(runs).results().getFirst();
  }

  /**
   * Returns its part of the report.
   *
   * @param unharmed the sentence for a way that works without a loss
   */
  public List<Block> blocks(String unharmed) {
    var blocks = new ArrayList<Block>();
    blocks.add(new Block.Heading(heading));
    blocks.add(new Block.Commands(instructions().commands()));
    where(true)
        .ifPresent(good ->
            blocks.add(
                new Block.Paragraph(Tone.GOOD, good.qualify(quorum(instructions().after())))));
    where(false)
        .ifPresent(bad ->
            blocks.add(
                new Block.Paragraph(
                    Tone.BAD, bad.qualify("This does not work in the simulation."))));
    blocks.addAll(losses());
    if (losses().isEmpty() && works()) {
      blocks.add(new Block.Paragraph(Tone.GOOD, unharmed));
    }
    blocks.add(Pictures.chart(worst().impacts()));
    blocks.add(worst().nodes().get());
    return blocks;
  }

  private List<Block.Paragraph> losses() {
    var losses = new ArrayList<>(runs.findings(RecoveryResult::losses));
    losses.addAll(caveats);
    return losses;
  }

  private static <N> String quorum(NodeInventory<N> after) {
    String manager = after.words().manager();
    return "The quorum is back: %s of %s up; %s."
        .formatted(
            after.managers().stream().filter(after::isUp).count(),
            Prose.count(after.managers().size(), manager),
            after.spareManagers() == 0
                ? "the next failure of a " + manager + " ends it again"
                : after.spareManagers() + " may fail");
  }

  private static <N> List<String> managers(NodeInventory<N> cluster) {
    return cluster.managers().stream().map(cluster::name).toList();
  }

  public Map<String, Object> json() {
    return new JsonObject()
        .put("name", name)
        .put("works", works())
        .put("worksInRuns", where(true).map(good -> good.results().size()).orElse(0))
        .put(
            "steps",
            instructions().commands().stream()
                .map(step ->
                    new JsonObject()
                        .put("command", step.line())
                        .put("comment", step.comment())
                        .build())
                .toList())
        .put("losses", losses().stream().map(Block.Paragraph::text).toList())
        .put("managersAfter", managers(instructions().after()))
        .put(
            "services",
            ServiceImpact.json(runs.map(run -> List.<ServiceImpact>copyOf(run.impacts()))))
        .build();
  }

  /** Returns the advice to start enough of the machines that are down. */
  public static String start(int needed, List<String> down) {
    return "Start "
        + (needed == 1
            ? String.join(" or ", down)
            : (needed < down.size() ? needed + " of " : "") + Prose.list(down))
        + ".";
  }
}
