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
 * @param fullySimulated whether only the supported commands exist, so that any other is "not
 *     found". If false, as for most main processes, an unsupported command runs forever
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
    boolean fullySimulated,
    MountTable mounts,
    String directory,
    int pid,
    Identity identity) {

  public ProcessContext {
    variables = Map.copyOf(variables);
    files = Map.copyOf(files);
    changes = List.copyOf(changes);
  }

  /** Creates the context of a process of root. */
  public ProcessContext(
      String host,
      Map<String, String> variables,
      Map<String, String> files,
      long startedAtNanos,
      List<FileChange> changes,
      StandardInput input,
      boolean fullySimulated,
      MountTable mounts,
      String directory,
      int pid) {
    this(
        host,
        variables,
        files,
        startedAtNanos,
        changes,
        input,
        fullySimulated,
        mounts,
        directory,
        pid,
        Identity.ROOT);
  }

  /** Creates the context of a main process without input or concurrent file changes. */
  public ProcessContext(
      String host, Map<String, String> variables, Map<String, String> files, long startedAtNanos) {
    this(
        host,
        variables,
        files,
        startedAtNanos,
        List.of(),
        StandardInput.NONE,
        false,
        MountTable.NONE,
        "/",
        1);
  }
}
