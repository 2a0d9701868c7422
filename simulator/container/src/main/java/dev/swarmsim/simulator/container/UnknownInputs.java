package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.archive.FileContent;
import dev.swarmsim.simulator.archive.FileTrees;
import dev.swarmsim.simulator.container.shell.Lookups;
import dev.swarmsim.simulator.container.shell.ProcessContext;
import dev.swarmsim.simulator.imported.HiddenValues;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the variables and files that a real container may have and a simulated one lacks: those of
 * its image, those that its program writes, and the values that an import left out.
 */
record UnknownInputs(Processes processes, ProcessContext context) {
  private static final Pattern KERNEL = Pattern.compile("/(dev|proc|sys)(/.*)?");
  private static final Pattern SYSTEM = Pattern.compile("/(s?bin|etc|lib|opt|run|usr|var)(/.*)?");

  /** Names the first unknown input that a script has looked up. */
  static Optional<String> among(
      Lookups lookups, Processes processes, ProcessContext context, Map<String, String> files) {
    var inputs = new UnknownInputs(processes, context);
    return Stream.concat(
            lookups.variables().stream()
                .filter(inputs::isUnknownVariable)
                .map(name -> "the variable " + name),
            lookups.paths().stream()
                .filter(path -> isUnknownFile(path, processes, files))
                .map(path -> "the file " + path))
        .findFirst();
  }

  /** Names a command that the shell lacks. */
  static String program(String name) {
    return HiddenValues.isHidden(name)
        ? "a command that the import left out"
        : "the program " + name;
  }

  private boolean isUnknownVariable(String name) {
    String value = context.variables().get(name);
    return value == null ? processes.program().hasUnknownBase() : HiddenValues.isHidden(value);
  }

  static boolean isUnknownFile(String path, Processes processes, Map<String, String> files) {
    String text = files.get(path);
    if (text != null) {
      // Docker has no empty secrets or configs: these were imported without their data.
      return FileContent.isOmitted(text)
          || HiddenValues.isHidden(text)
          || (text.isEmpty() && processes.injectedFiles().containsKey(path));
    }
    if (path.equals("/dev/null")
        || path.startsWith("/run/secrets/")
        || processes.wasDeleted(path)) {
      return false;
    }
    ImageProgram program = processes.program();
    String directory = FileTrees.parent(path);
    boolean filledByBuild =
        program.image().files().keySet().stream()
            .anyMatch(file -> FileTrees.parent(file).equals(directory));
    return KERNEL.matcher(path).matches()
        || (SYSTEM.matcher(path).matches()
            && program.image().origin().isPresent()
            && !filledByBuild)
        || (processes.runsServer() && !program.runsWellKnownDefault());
  }
}
