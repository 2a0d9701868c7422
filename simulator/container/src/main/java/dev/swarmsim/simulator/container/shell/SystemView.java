package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.files.ImageFiles;
import dev.swarmsim.simulator.container.tool.Toolset;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the programs of a shell know about their container or machine, besides its files. */
public interface SystemView {
  /** A process, with its command line. */
  record Running(int pid, String command) {}

  /** Returns the table of utilities. */
  Map<String, MachineProgram> programs();

  Toolset toolset();

  default ImageFiles imageFiles() {
    return ImageFiles.NONE;
  }

  /** Returns a gap if the real path may have had more content, because a program was not run. */
  default Optional<Gap> gap(String path, long atNanos) {
    return Optional.empty();
  }

  /** Returns whether the process is the main process of a detached container. */
  default boolean isDetached() {
    return false;
  }

  /** Returns whether an earlier process has removed a path. */
  default boolean wasRemoved(String path) {
    return false;
  }

  /** Returns the modification time of a file that the process has not seen change. */
  default long modifiedNanos(String path) {
    return 0;
  }

  /** Returns the processes of the container, the main process first; empty if they are unknown. */
  default List<Running> processes() {
    return List.of();
  }

  /** Returns whether the main process is a program that is not simulated. */
  default boolean runsServer() {
    return false;
  }

  /** Returns the addresses of the container, with their prefix lengths, if they are known. */
  default Optional<List<String>> addresses() {
    return Optional.empty();
  }
}
