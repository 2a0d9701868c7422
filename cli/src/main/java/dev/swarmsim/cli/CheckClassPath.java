package dev.swarmsim.cli;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.simulator.check.CustomCheck;
import dev.swarmsim.simulator.check.CustomChecks;
import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.ServiceConfigurationError;

/**
 * Loads custom checks from {@code SWARMSIM_CLASSPATH}, since {@code java -jar} ignores {@code -cp}.
 */
final class CheckClassPath {
  static final String VARIABLE = "SWARMSIM_CLASSPATH";

  private CheckClassPath() {}

  /**
   * Returns a class loader for a list of jars and directories.
   *
   * @throws UserErrorException if they provide no check or an invalid one; a run without the check
   *     would seem to hold
   */
  static ClassLoader open(String classPath) {
    URL[] entries =
        Arrays.stream(classPath.split(File.pathSeparator, -1))
            .filter(entry -> !entry.isEmpty())
            .map(CheckClassPath::url)
            .toArray(URL[]::new);
    var loader = new URLClassLoader(entries, CheckClassPath.class.getClassLoader());
    try {
      if (CustomChecks.load(loader).isEmpty()) {
        throw error(
            "no check found; name its class in META-INF/services/" + CustomCheck.class.getName());
      }
      return loader;
    } catch (ServiceConfigurationError | LinkageError | IllegalArgumentException invalid) {
      throw error(
          "cannot load a check: "
              + invalid.getMessage()
              + (invalid.getCause() == null ? "" : ": " + invalid.getCause()));
    }
  }

  private static URL url(String entry) {
    var file = new File(entry);
    if (!file.exists()) {
      throw error("no such file or directory \"" + entry + "\"");
    }
    try {
      return file.toURI().toURL();
    } catch (MalformedURLException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private static UserErrorException error(String reason) {
    return new UserErrorException(ExitCode.USAGE, VARIABLE + ": " + reason);
  }
}
