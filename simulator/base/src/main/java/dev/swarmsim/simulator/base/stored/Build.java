package dev.swarmsim.simulator.base.stored;

/**
 * The build of swarmsim that wrote a file.
 *
 * @param version the version, as in {@code 0.1.0-SNAPSHOT}
 * @param commit the abbreviated commit, followed by {@code +} if there were uncommitted changes;
 *     empty if unknown, as in files from older builds
 * @param java the JDK that it ran on, which no result depends on
 */
public record Build(String version, String commit, String java) {

  /**
   * Returns whether the version or commit differs. A missing commit differs from any known one,
   * because a build that knows its commit always writes it.
   */
  public boolean isOtherThan(Build other) {
    return !version.equals(other.version) || !commit.equals(other.commit);
  }

  /** Returns a display name such as {@code swarmsim 0.1.0 (1a2b3c4)}. */
  @Override
  public String toString() {
    return commit.isEmpty() ? "swarmsim " + version : "swarmsim %s (%s)".formatted(version, commit);
  }
}
