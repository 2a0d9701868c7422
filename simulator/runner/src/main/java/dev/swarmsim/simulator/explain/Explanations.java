package dev.swarmsim.simulator.explain;

import dev.swarmsim.simulator.cluster.Explainer;
import java.util.List;

/**
 * The output of {@code explain} for an {@link ExplainRecorder}.
 *
 * @deprecated use {@link Explainer}
 */
@Deprecated
public final class Explanations {
  /** The subject that selects all elections. */
  public static final String ELECTIONS = ElectionRecorder.SUBJECT;

  private final ExplainRecorder recorder;
  private final long originNanos;

  /** Creates a formatter that shows times relative to virtual time 0. */
  public Explanations(ExplainRecorder recorder) {
    this(recorder, 0);
  }

  /** Creates a formatter that shows the given virtual time as 0:00. */
  public Explanations(ExplainRecorder recorder, long originNanos) {
    this.recorder = recorder;
    this.originNanos = originNanos;
  }

  /** Returns the recorder whose explanations are formatted. */
  public ExplainRecorder recorder() {
    return recorder;
  }

  /** See {@link Explainer#of}. */
  public List<String> of(String subject) {
    var text = new ExplanationText(originNanos);
    recorder.explain(subject, text);
    return text.lines();
  }
}
