package dev.swarmsim.cli.command;

import dev.swarmsim.simulator.base.stored.Build;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Properties;
import picocli.CommandLine.IVersionProvider;

/** Versions of swarmsim, the JDK and the operating system. */
public final class Version implements IVersionProvider {
  /** Resource that Maven generates when it builds in a Git checkout. */
  private static final String COMMIT_FILE = "/dev/swarmsim/cli/commit.properties";

  private static final Build BUILD = new Build(ofBuild(), commit(), ofJava());

  /** Returns the running build, as written into stored files. */
  public static Build build() {
    return BUILD;
  }

  /** Returns the release version, or {@code development} when run from class files. */
  public static String ofBuild() {
    return Optional.ofNullable(Version.class.getPackage().getImplementationVersion())
        .orElse("development");
  }

  private static String commit() {
    try (InputStream file = Version.class.getResourceAsStream(COMMIT_FILE)) {
      if (file == null) {
        return "";
      }
      var properties = new Properties();
      properties.load(file);
      boolean changed = Boolean.parseBoolean(properties.getProperty("git.dirty"));
      return properties.getProperty("git.commit.id.abbrev", "") + (changed ? "+" : "");
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns the JDK version, such as {@code 25.0.1 (Eclipse Adoptium)}. */
  public static String ofJava() {
    return System.getProperty("java.version") + " (" + System.getProperty("java.vendor") + ")";
  }

  /** Returns the platform, such as {@code Linux amd64}. */
  public static String ofSystem() {
    return System.getProperty("os.name") + " " + System.getProperty("os.arch");
  }

  @Override
  public String[] getVersion() {
    return new String[] {BUILD.toString(), "java " + ofJava() + " on " + ofSystem()};
  }
}
