package dev.swarmsim.simulator.run.explain;

import java.util.Optional;

/** What an orchestrator knows about the causes of its state. */
public interface Reasons {
  /** For software that has nothing to explain but its elections and its quorum. */
  Reasons NONE =
      (subject, _) -> {
        throw new NoSuchSubjectException(
            "unknown subject \"%s\"; this cluster explains only elections and quorum"
                .formatted(subject));
      };

  /**
   * Adds the history and the present state of a subject to a text.
   *
   * @throws NoSuchSubjectException if there is no such subject; it suggests the closest name
   */
  void explain(String subject, ExplanationText text);

  /** Returns whether the steps of {@code explain quorum} follow the explanation of a subject. */
  default boolean isAboutQuorum(String subject) {
    return false;
  }

  /** Returns what keeps a voter from replying to a candidate now, as a clause. */
  default Optional<String> obstacle(String candidate, String voter) {
    return Optional.empty();
  }
}
