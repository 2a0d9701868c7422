package dev.swarmsim.simulator.run.explain;

import java.util.Collection;

/**
 * A policy decision, as shown at the end of an explanation.
 *
 * @param effect what the policy decided
 * @param setting the options that decided, with their values, as the docker command spells them
 * @param remedy what to change for a different result
 */
public record Conclusion(String effect, String setting, String remedy) {

  /** Returns a copy that names the affected tasks. */
  public Conclusion about(Collection<String> tasks) {
    return new Conclusion(Quantities.names(tasks) + ": " + effect, setting, remedy);
  }

  /** Returns a copy that is about the task before the newest one. */
  public Conclusion ofPredecessor() {
    return new Conclusion("the previous task " + effect, setting, remedy);
  }
}
