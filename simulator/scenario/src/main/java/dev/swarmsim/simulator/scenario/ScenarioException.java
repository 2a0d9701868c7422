package dev.swarmsim.simulator.scenario;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown for an invalid scenario file; contains all its problems. */
public final class ScenarioException extends Exception {
  private static final long serialVersionUID = 1L;
  private final transient List<Problem> problems;

  /**
   * @param problems at least one, in the order of the file
   */
  public ScenarioException(List<Problem> problems) {
    super(problems.stream().map(Problem::render).collect(Collectors.joining("\n")));
    this.problems = List.copyOf(problems);
  }

  /** Returns the problems in file order; never empty. */
  public List<Problem> problems() {
    return problems;
  }
}
