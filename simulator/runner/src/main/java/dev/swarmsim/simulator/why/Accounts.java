package dev.swarmsim.simulator.why;

import dev.swarmsim.simulator.explain.Explanations;
import java.util.List;

/**
 * The output of {@code explain}.
 *
 * @deprecated use {@link Explanations}
 */
@Deprecated
public final class Accounts {
  public static final String ELECTIONS = Explanations.ELECTIONS;

  private final Explanations explanations;

  public Accounts(Chronicle chronicle) {
    this(chronicle, 0);
  }

  public Accounts(Chronicle chronicle, long originNanos) {
    this.explanations = new Explanations(chronicle.recorder(), originNanos);
  }

  public List<String> of(String subject) {
    return explanations.of(subject);
  }
}
