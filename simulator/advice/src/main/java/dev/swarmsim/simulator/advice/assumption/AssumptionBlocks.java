package dev.swarmsim.simulator.advice.assumption;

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

/** Adds to a report the user's lines that it has used, and those that would decide it. */
public final class AssumptionBlocks {
  private AssumptionBlocks() {}

  /**
   * Returns the report with both.
   *
   * @param file where the user keeps the lines
   */
  public static Advice addTo(
      Advice advice, UserAssumptions assumptions, Settlement settlement, String file) {
    var blocks = new ArrayList<>(advice.blocks());
    var data = new LinkedHashMap<>(advice.data());
    Map<String, List<String>> used = assumptions.used();
    List<String> unused = assumptions.unused();
    if (!used.isEmpty() || !unused.isEmpty()) {
      blocks.add(new Block.Heading("Your assumptions"));
      used.forEach((line, harms) ->
          blocks.add(
              new Block.Paragraph(
                  Tone.PLAIN,
                  line + (harms.isEmpty() ? "" : " (accepts: " + Prose.list(harms) + ")"))));
      if (!unused.isEmpty()) {
        blocks.add(
            new Block.Paragraph(Tone.PLAIN, "Not needed here: " + String.join("; ", unused) + "."));
      }
      data.put(
          "usedAssumptions",
          used.keySet().stream()
              .map(
                  line -> new JsonObject().put("line", line).put("accepts", used.get(line)).build())
              .toList());
      data.put("unusedAssumptions", unused);
    }
    Map<Assumption, List<String>> lines = settlement.joined();
    if (!lines.isEmpty()) {
      blocks.add(new Block.Heading("To decide it"));
      blocks.add(
          new Block.Paragraph(Tone.PLAIN, "Put into " + file + " what is true of your cluster:"));
      var commands = new ArrayList<Block.Command>();
      for (Assumption line : lines.keySet()) {
        comment(line).ifPresent(text -> commands.add(new Block.Command("", text)));
        commands.add(new Block.Command(line.line(), ""));
      }
      blocks.add(new Block.Commands(commands));
      data.put(
          "settle",
          lines.keySet().stream()
              .map(line ->
                  new JsonObject()
                      .put("line", line.line())
                      .put("dependsOn", lines.get(line))
                      .build())
              .toList());
      data.put("likely", settlement.likely().orElse(null));
    }
    settlement
        .likely()
        .flatMap(text -> withoutRepetition(text, advice))
        .ifPresent(
            text -> blocks.add(new Block.Paragraph(Tone.WARNING, "Likely outcome: " + text)));
    long accepted = used.values().stream().mapToLong(List::size).sum();
    String verdict = advice.verdict();
    if (accepted > 0) {
      String harms = Prose.count(accepted, "harm") + " that you accept";
      blocks.addFirst(
          new Block.Paragraph(
              Tone.WARNING, "This leaves out " + harms + "; see your assumptions below."));
      verdict = "Apart from " + harms + ": " + verdict;
    } else if (!used.isEmpty()) {
      verdict += " That rests on %s of yours.".formatted(Prose.count(used.size(), "assumption"));
    }
    return new Advice(
        advice.title(), advice.tone(), verdict, blocks, data, advice.run(), advice.undecided());
  }

  /** Returns a likely outcome, unless it has only sentences that the verdict has too. */
  private static Optional<String> withoutRepetition(String likely, Advice advice) {
    List<String> said = Prose.sentences(advice.summary());
    List<String> own = Prose.sentences(likely.replace(Settlement.IF_TRUE, ""));
    if (!said.containsAll(own)) {
      return Optional.of(likely);
    }
    return own.containsAll(said)
        ? Optional.of("If these lines are true, nothing else goes wrong.")
        : Optional.empty();
  }

  /** Returns what to know before stating a line. The verdict has the doubt that it settles. */
  private static Optional<String> comment(Assumption line) {
    return switch (line.form()) {
      case UNSAVED -> Optional.of("A complete import is safer than this line.");
      case GROWS -> Optional.of("Put in the group's real maximum.");
      default -> Optional.empty();
    };
  }
}
