package dev.swarmsim.simulator.advice;

import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of an operator's question. All texts are plain; renderers escape them.
 *
 * @param title the question
 * @param tone the severity of the verdict
 * @param verdict the summary, in a sentence or two
 * @param blocks the details, in reading order
 * @param data the fields of the JSON output
 * @param run the scenario that repeats the run behind this result
 * @param undecided what the result depends on and the copy lacks, each as a noun phrase
 */
public record Advice(
    String title,
    Tone tone,
    String verdict,
    List<Block> blocks,
    Map<String, Object> data,
    Optional<ScenarioSpec> run,
    List<String> undecided) {
  /** The text of a value that is not shown. */
  public static final String HIDDEN = "(hidden)";

  private static final int MAX_IN_VERDICT = 2;

  public Advice {
    blocks = List.copyOf(blocks);
    data = Collections.unmodifiableMap(new LinkedHashMap<>(data));
    undecided = List.copyOf(undecided);
  }

  /** Creates advice that depends on nothing unknown. */
  public Advice(
      String title,
      Tone tone,
      String verdict,
      List<Block> blocks,
      Map<String, Object> data,
      Optional<ScenarioSpec> run) {
    this(title, tone, verdict, blocks, data, run, List.of());
  }

  /**
   * Returns this advice, undecided for these reasons. Without a reason it stays as it is.
   *
   * @param reasons noun phrases, such as "the webhook policy.example.com, which sees evictions"
   */
  public Advice dependingOn(Collection<String> reasons) {
    List<String> all = reasons.stream().distinct().sorted().toList();
    if (all.isEmpty()) {
      return this;
    }
    var fields = new LinkedHashMap<>(data);
    fields.put("undecided", all);
    return new Advice(
        title,
        tone.or(Tone.WARNING),
        verdict + " " + undecidedSentence(all),
        blocks,
        fields,
        run,
        all);
  }

  /** Returns the words before the reasons for which it is undecided. */
  public String undecidedStart() {
    return tone == Tone.BAD ? "The rest depends on" : "Undecided: this depends on";
  }

  private String undecidedSentence(List<String> reasons) {
    int more = reasons.size() - MAX_IN_VERDICT;
    return "%s %s%s."
        .formatted(
            undecidedStart(),
            String.join("; and on ", reasons.subList(0, Math.min(reasons.size(), MAX_IN_VERDICT))),
            more > 0 ? "; and on " + more + " more" : "");
  }

  /** Returns the verdict without its sentence on what it depends on. */
  public String summary() {
    return undecided.isEmpty() ? verdict : verdict.replace(" " + undecidedSentence(undecided), "");
  }
}
