package dev.swarmsim.scheduler.control;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.ControlError;
import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.scheduler.model.RestartPolicy;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.scheduler.placement.Constraint;
import dev.swarmsim.scheduler.placement.ConstraintException;
import java.math.BigDecimal;
import java.util.List;

/** Validates the task template of a service spec in isolation. */
final class TaskSpecRules {
  private static final long MIN_NANO_CPUS = 1_000_000;
  private static final long MIN_MEMORY_BYTES = 4L * 1024 * 1024;

  private TaskSpecRules() {}

  static void check(TaskSpec spec) {
    checkResources(spec.getLimits());
    checkResources(spec.getReservations());
    checkRestart(spec.getRestart());
    checkConstraints(spec.getPlacement().getConstraintsList());
    PayloadReferences.check(spec.getContainer());
    if (!spec.hasContainer()) {
      throw ControlException.invalid("TaskSpec: missing runtime");
    }
    checkContainer(spec.getContainer());
  }

  private static void checkResources(Resources resources) {
    long nanoCpus = resources.getNanoCpus();
    if (nanoCpus != 0 && nanoCpus < MIN_NANO_CPUS) {
      throw ControlException.invalid(
          "invalid cpu value " + cpus(nanoCpus) + ": Must be at least " + cpus(MIN_NANO_CPUS));
    }
    long memoryBytes = resources.getMemoryBytes();
    if (memoryBytes != 0 && memoryBytes < MIN_MEMORY_BYTES) {
      throw ControlException.invalid(
          "invalid memory value " + memoryBytes + ": Must be at least 4MiB");
    }
  }

  private static void checkRestart(RestartPolicy restart) {
    if (restart.getDelay() < 0) {
      throw ControlException.invalid("TaskSpec: restart-delay cannot be negative");
    }
    if (restart.getWindow() < 0) {
      throw ControlException.invalid("TaskSpec: restart-window cannot be negative");
    }
  }

  /** Validates constraints. As in Docker, these errors have the code "unknown". */
  private static void checkConstraints(List<String> constraints) {
    try {
      var _ = Constraint.parse(constraints);
    } catch (ConstraintException malformed) {
      throw new ControlException(ControlError.Code.UNKNOWN, malformed.getMessage());
    }
  }

  private static void checkContainer(ContainerSpec container) {
    if (container.getImage().isEmpty()) {
      throw ControlException.invalid("ContainerSpec: image reference must be provided");
    }
    if (!ImageReference.isValid(container.getImage())) {
      throw ControlException.invalid(
          "ContainerSpec: \"" + container.getImage() + "\" is not a valid repository/tag");
    }

    ContainerRules.check(container);
  }

  /** Formats like Go's %g: plain down to 0.0001, with an exponent below that. */
  private static String cpus(long nanoCpus) {
    BigDecimal value = BigDecimal.valueOf(nanoCpus, 9).stripTrailingZeros();
    int exponent = value.precision() - value.scale() - 1;
    if (exponent >= -4) {
      return value.toPlainString();
    }
    String mantissa = value.scaleByPowerOfTen(-exponent).toPlainString();
    return mantissa + "e-0" + -exponent;
  }
}
