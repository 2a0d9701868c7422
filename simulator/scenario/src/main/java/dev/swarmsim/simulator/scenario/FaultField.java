package dev.swarmsim.simulator.scenario;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A key that is present in the fault step being read. A {@link ValueFormat} chooses the method that
 * reads its value. An empty result means that a problem was reported.
 */
public interface FaultField {
  /** Reads a target that matches any number of nodes. */
  Optional<Target> target();

  /** Reads a target that matches exactly one node. */
  Optional<Target> oneNode();

  /** Reads two or more targets. */
  Optional<List<Target>> groups();

  /** Reads services and slots. A step with {@code may-fail} may name unknown services. */
  Optional<List<String>> tasks();

  /** Reads the id of an earlier healable step; the inner value is empty for {@code all}. */
  Optional<Optional<String>> healedStep();

  /** Reads the name of a process. */
  Optional<KubeProgram> program();

  /** Reads a fixed or random duration. */
  Optional<Distribution> distribution();

  /** Reads one of the given words. */
  Optional<String> oneOf(List<String> words);

  /** Reads a text that matches a pattern; {@code syntax} describes that in the error. */
  Optional<String> text(Pattern shape, String syntax);

  /** Reads a size, in bytes. */
  Optional<Long> bytes();

  /** Reads an integer within inclusive limits. */
  Optional<Integer> integer(int min, int max);

  /** Reads a decimal number within inclusive limits. */
  Optional<BigDecimal> decimal(String min, String max);

  /** Reads a clock's drift, in parts per million. */
  Optional<Long> driftPpm();

  /** Reads a signed, non-zero duration, in nanoseconds. */
  Optional<Long> jumpNanos();
}
