package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words the fixes of one report's findings. A fix that several findings share is shown at the
 * first.
 */
final class FindingDetails {
  private final AuditedCopy copy;
  private final boolean review;

  /** The id of the finding that shows each fix, by its commands; looked up only. */
  private final Map<List<List<String>>, String> shown = new HashMap<>();

  /**
   * @param review whether it is the short report on files alone
   */
  FindingDetails(AuditedCopy copy, boolean review) {
    this.copy = copy;
    this.review = review;
  }

  /** Returns what follows the text and the evidence of the next finding. */
  List<Block> of(ExaminedWeakness finding) {
    Weakness weakness = finding.weakness();
    var blocks = new ArrayList<Block>();
    if (weakness.proof() instanceof Weakness.Visible(var words) && !review) {
      say(blocks, "This command shows the problem:");
      blocks.add(new Block.Commands(List.of(new Block.Command(copy.terms().line(words), ""))));
    }
    if (finding.fix().isEmpty()) {
      say(blocks, withoutFix(weakness));
      return blocks;
    }
    ExaminedWeakness.Fix fix = finding.fix().get();
    String first = shown.putIfAbsent(fix.remedy().commands(), weakness.id());
    if (first == null) {
      addFix(blocks, fix);
    } else {
      say(
          blocks,
          "The fix is that of %s, above, and %s."
              .formatted(
                  first,
                  fix.tried() ? "worked for this finding too" : "was not tried for this finding"));
    }
    say(blocks, weakness.advice());
    return blocks;
  }

  private void addFix(List<Block> blocks, ExaminedWeakness.Fix fix) {
    Remedy remedy = fix.remedy();
    List<String> diff = copy.diff(remedy);
    say(
        blocks,
        Stream.concat(
                Stream.of(
                    fix.tried()
                        ? "The fix below worked on the copy."
                        : "The fix below was not tried.",
                    remedy.condition()),
                fix.effects().stream())
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining(" ")));
    if (diff.isEmpty() && !remedy.source().isEmpty()) {
      say(
          blocks,
          "In the "
              + copy.terms().source()
              + (remedy.source().startsWith("of ") ? " " : ", ")
              + remedy.source()
              + ".");
    }

    var commands =
        new Block.Commands(
            remedy.commands().stream()
                .map(words -> new Block.Command(copy.terms().line(words), ""))
                .toList());
    if (diff.isEmpty()) {
      blocks.add(commands);
      return;
    }
    blocks.add(new Block.Patch(diff));
    String running = "the running " + copy.terms().cluster();
    if (copy.hasOwnNodes() && remedy.commands().size() == 1) {
      blocks.add(new Block.Folded("The command for " + running, List.of(commands)));
    } else if (copy.hasOwnNodes()) {
      // A file does not label nodes, or restart what runs.
      say(blocks, "All steps for " + running + ":");
      blocks.add(commands);
    }
  }

  private String withoutFix(Weakness weakness) {
    String advice = weakness.advice().replaceFirst("^(Or|Otherwise) ", "");
    String failed =
        "No %s command fixed this finding on the copy.".formatted(copy.terms().client());
    if (advice.isEmpty()) {
      return failed;
    }
    boolean alone =
        review
            || weakness.rule() instanceof HarmRule
            || weakness.adviceRole() == Weakness.AdviceRole.REFERRAL;
    return (alone ? "" : failed + " ") + Prose.capitalized(advice);
  }

  static void say(List<Block> blocks, String sentences) {
    if (!sentences.isEmpty()) {
      blocks.add(new Block.Paragraph(Tone.PLAIN, sentences));
    }
  }
}
