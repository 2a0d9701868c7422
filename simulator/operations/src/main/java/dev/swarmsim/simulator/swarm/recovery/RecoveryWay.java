package dev.swarmsim.simulator.swarm.recovery;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.imported.ImportGap;
import dev.swarmsim.simulator.rehearsal.Pictures;
import dev.swarmsim.simulator.rehearsal.Runs;
import dev.swarmsim.simulator.rehearsal.ServiceImpact;
import dev.swarmsim.simulator.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.swarm.rehearsal.Unknowns;
import dev.swarmsim.simulator.text.Prose;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One way to restore a quorum, with what its runs have shown.
 *
 * @param name its name in JSON
 */
record RecoveryWay(String name, String heading, Runs<RecoveryAttempt.Result> runs) {
  /** Returns the run that is shown: one that fails, else the one with the most harm. */
  RecoveryAttempt.Result worst() {
    return runs.worst(
        Comparator.comparing((RecoveryAttempt.Result run) -> !run.works())
            .thenComparingLong(
                run -> run.losses().stream().filter(loss -> loss.tone() == Tone.BAD).count())
            .thenComparingInt(run -> run.losses().size()));
  }

  private Optional<Runs<RecoveryAttempt.Result>> where(boolean works) {
    return runs.having(run -> Optional.of(run).filter(one -> one.works() == works));
  }

  /** Returns whether the way works in any run. */
  boolean works() {
    return where(true).isPresent();
  }

  /** Returns the run whose steps are printed; one that fails may have skipped some. */
  private RecoveryAttempt.Result instructions() {
    return where(true).orElse(runs).results().getFirst();
  }

  List<Block> blocks(Unknowns unknowns) {
    var blocks = new ArrayList<Block>();
    blocks.add(new Block.Heading(heading));
    blocks.add(new Block.Commands(instructions().commands()));
    where(true)
        .ifPresent(
            good ->
                blocks.add(
                    new Block.Paragraph(Tone.GOOD, good.qualify(quorum(instructions().after())))));
    where(false)
        .ifPresent(
            bad ->
                blocks.add(
                    new Block.Paragraph(
                        Tone.BAD, bad.qualify("This does not work in the simulation."))));
    blocks.addAll(losses(unknowns));
    if (losses(unknowns).isEmpty() && works()) {
      blocks.add(
          new Block.Paragraph(
              Tone.GOOD, "Nothing is lost, and no running task stops." + unknowns.forVerdict()));
    }
    RecoveryAttempt.Result worst = worst();
    blocks.add(Pictures.chart(worst.impacts()));
    blocks.add(SwarmState.picture(worst.before(), worst.after()));
    return blocks;
  }

  private List<Block.Paragraph> losses(Unknowns unknowns) {
    var losses = new ArrayList<>(runs.findings(RecoveryAttempt.Result::losses));
    if (unknowns.has(ImportGap.OTHER_NODES)) {
      losses.add(
          new Block.Paragraph(
              Tone.WARNING,
              "The effect on other nodes is unknown. Workers that reconnect too late lose their"
                  + " tasks, and those of nodes that stay down are replaced."));
    }
    return losses;
  }

  private static String quorum(SwarmState after) {
    return "The quorum is back: %s of %s up; %s."
        .formatted(
            after.managers().stream().filter(after::isUp).count(),
            Prose.count(after.managers().size(), "manager"),
            after.spareManagers() == 0
                ? "the next failure of a manager ends it again"
                : after.spareManagers() + " may fail");
  }

  Map<String, Object> json(Unknowns unknowns) {
    SwarmState after = instructions().after();
    return new JsonObject()
        .put("name", name)
        .put("works", works())
        .put("worksInRuns", where(true).map(good -> good.results().size()).orElse(0))
        .put(
            "steps",
            instructions().commands().stream()
                .map(
                    step ->
                        new JsonObject()
                            .put("command", step.line())
                            .put("comment", step.comment())
                            .build())
                .toList())
        .put("losses", losses(unknowns).stream().map(Block.Paragraph::text).toList())
        .put("managersAfter", after.managers().stream().map(after::name).toList())
        .put("services", ServiceImpact.json(runs.map(RecoveryAttempt.Result::impacts)))
        .build();
  }
}
