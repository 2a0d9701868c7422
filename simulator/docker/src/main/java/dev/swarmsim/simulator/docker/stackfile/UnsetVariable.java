package dev.swarmsim.simulator.docker.stackfile;

import java.util.Optional;

/**
 * One use of a variable that is not set and has no default. Docker substitutes an empty string, or
 * passes on an entry of {@code environment} without a value.
 *
 * @param service the key of the service that uses it; empty in another section of the file
 * @param mayBePrivate whether the name may be part of a password or hash with an unescaped dollar
 */
public record UnsetVariable(String name, Optional<String> service, boolean mayBePrivate) {
  /** Is notified of each use, and may supply a value. */
  @FunctionalInterface
  public interface Handler {
    /** Docker's behaviour. */
    Handler NONE = _ -> Optional.empty();

    /** Returns the value for this use only; empty to leave the variable unset. */
    Optional<String> valueFor(UnsetVariable use);
  }
}
