package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.container.files.MountTable;
import dev.swarmsim.simulator.container.shell.Identity;
import dev.swarmsim.simulator.container.shell.ProcessContext;
import dev.swarmsim.simulator.container.shell.Shell;
import dev.swarmsim.simulator.container.shell.StandardInput;
import dev.swarmsim.simulator.container.utility.Utilities;
import dev.swarmsim.simulator.engine.EngineContent;
import dev.swarmsim.simulator.engine.LogLine;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Runs the command of a RUN instruction in the simulated shell, without a container. */
public final class BuildShell {
  private BuildShell() {}

  /**
   * Evaluates a command to its end. One that cannot be parsed or never ends is assumed to succeed.
   */
  public static EngineContent.CommandResult run(
      ContainerSpec process, SortedMap<String, String> files, long nowNanos) {
    return run(process, files, nowNanos, _ -> false);
  }

  /** Like {@link #run(ContainerSpec, SortedMap, long)}, in an image that lacks some programs. */
  public static EngineContent.CommandResult run(
      ContainerSpec process,
      SortedMap<String, String> files,
      long nowNanos,
      Predicate<String> lacksProgram) {
    var variables = new TreeMap<>(Map.of("HOME", "/root", "HOSTNAME", process.getHostname()));
    variables.putAll(ImageConfig.of(process).environment());
    var context =
        new ProcessContext(
            process.getHostname(),
            variables,
            files,
            nowNanos,
            List.of(),
            StandardInput.NONE,
            MountTable.of(process),
            FileTrees.resolve("/", process.getDir()),
            1,
            Identity.ROOT,
            Utilities.ANY_IMAGE);
    return CommandModel.script(process.getArgsList())
        .map(script -> Shell.evaluateAssuming(script, context, lacksProgram))
        .filter(Shell::ended)
        .map(shell ->
            new EngineContent.CommandResult(
                shell.status(),
                shell.nanos(),
                shell.lines().stream()
                    .map(line ->
                        new LogLine(nowNanos + line.afterNanos(), line.text(), line.error()))
                    .toList(),
                shell.files(),
                shell.assumed().stream().distinct().toList()))
        .orElseGet(() ->
            new EngineContent.CommandResult(
                0, 0, List.of(), files, List.of(String.join(" ", process.getArgsList()))));
  }
}
