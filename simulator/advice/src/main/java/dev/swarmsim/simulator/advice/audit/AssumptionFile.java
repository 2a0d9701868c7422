package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.assumption.Assumption;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The user's waivers and assumptions, from files and options. */
public final class AssumptionFile {
  private final List<? extends AuditRule> rules;
  private final Consumer<Assumption> validator;
  private final List<Waiver> waivers = new ArrayList<>();
  private final List<Assumption> assumptions = new ArrayList<>();

  /**
   * @param validator throws a {@link RehearsalException} for an assumption that does not suit the
   *     cluster
   */
  public AssumptionFile(List<? extends AuditRule> rules, Consumer<Assumption> validator) {
    this.rules = rules;
    this.validator = validator;
  }

  /** Adds one line, or throws a {@link RehearsalException}. */
  public void add(String line) {
    if (Assumption.isOne(line)) {
      assumptions.add(Assumption.parse(line));
      validator.accept(assumptions.getLast());
    } else {
      waivers.add(Waiver.parse(line, rules));
    }
  }

  /**
   * Adds the lines of a file. Empty ones and those with a leading # are skipped.
   *
   * @throws RehearsalException with the file's name and line, if one is invalid
   */
  public AssumptionFile read(String fileName, String text) {
    List<String> lines = text.replace('\u00a0', ' ').lines().map(String::strip).toList();
    for (int i = 0; i < lines.size(); i++) {
      try {
        if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
          add(lines.get(i));
        }
      } catch (RehearsalException invalid) {
        throw new RehearsalException(fileName + ":" + (i + 1) + ": " + invalid.getMessage());
      }
    }
    return this;
  }

  public List<Waiver> waivers() {
    return List.copyOf(waivers);
  }

  /** Returns all lines, for one question. */
  public UserAssumptions forQuestion() {
    return new UserAssumptions(assumptions, waivers.stream().map(Waiver::ofHarms).toList());
  }
}
