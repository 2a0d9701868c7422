package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.MountTable;
import java.util.List;
import java.util.Map;

/**
 * Context in which a process runs: host name, environment, files and input.
 *
 * @param host the container's host name
 * @param variables the environment
 * @param files file contents by path at the start
 * @param startedAtNanos virtual time of the start
 * @param changes file changes by other processes since then, as far as known, oldest first
 * @param input standard input
 * @param mounts the mounts of the container
 * @param directory the absolute working directory
 * @param pid the process ID in the container
 * @param identity its user and groups
 */
public record ProcessContext(
    String host,
    Map<String, String> variables,
    Map<String, String> files,
    long startedAtNanos,
    List<FileChange> changes,
    StandardInput input,
    MountTable mounts,
    String directory,
    int pid,
    Identity identity,
    SystemView system) {

  public ProcessContext {
    variables = Map.copyOf(variables);
    files = Map.copyOf(files);
    changes = List.copyOf(changes);
  }

  /** Creates the context of a main process of root, without input or concurrent file changes. */
  public ProcessContext(
      String host, Map<String, String> variables, Map<String, String> files, SystemView system) {
    this(
        host,
        variables,
        files,
        0,
        List.of(),
        StandardInput.NONE,
        MountTable.NONE,
        "/",
        1,
        Identity.ROOT,
        system);
  }
}
