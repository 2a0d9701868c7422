package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.ImageFiles;
import dev.swarmsim.simulator.container.settings.StartChecks;
import dev.swarmsim.simulator.container.shell.MachineProgram;
import dev.swarmsim.simulator.container.shell.SystemView;
import dev.swarmsim.simulator.container.tool.Toolset;
import dev.swarmsim.simulator.container.utility.Utilities;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What one process sees of its container's image, other processes and networks.
 *
 * @param startedNanos when it has started. It receives later changes of files itself
 * @param isMain whether it is the main process, which must not be evaluated again from here
 */
record ContainerSystem(Processes container, long startedNanos, boolean isMain)
    implements SystemView {
  @Override
  public Map<String, MachineProgram> programs() {
    return Utilities.ALL;
  }

  @Override
  public Toolset toolset() {
    ImageProgram program = container.program();
    if (StartChecks.isBusyBox(program.image())) {
      boolean mayHaveGnu =
          !isMain && program.repository().equals("alpine") && container.mayHaveInstalledPackages();
      return mayHaveGnu ? Toolset.UNKNOWN : Toolset.BUSYBOX;
    }
    return program.extendsDebian() ? Toolset.GNU : Toolset.UNKNOWN;
  }

  @Override
  public ImageFiles imageFiles() {
    ImageProgram program = container.program();
    if (program.image().origin().isEmpty()) {
      return ImageFiles.NONE;
    }
    // A step of a build that was only assumed may have added files anywhere.
    return program.hasAssumedLayers()
        ? ImageFiles.of(program.repository(), true).inPart()
        : ImageFiles.of(program.repository(), !program.hasUnknownBase());
  }

  @Override
  public boolean wasRemoved(String path) {
    return container.wasDeleted(path, startedNanos)
        || (!isMain
            && container.mainChanges().stream()
                .anyMatch(change ->
                    change.kind() == FileChange.Kind.DELETE && change.path().equals(path)));
  }

  @Override
  public long modifiedNanos(String path) {
    return container.modifiedNanos(path, startedNanos, isMain);
  }

  @Override
  public List<Running> processes() {
    return container.table(isMain);
  }

  @Override
  public boolean runsServer() {
    return !isMain && container.runsServer();
  }

  /** A container that shares a network, as in a pod, has the addresses of another. */
  @Override
  public Optional<List<String>> addresses() {
    List<String> own =
        container.container().task().getNetworksList().stream()
            .flatMap(attachment -> attachment.getAddressesList().stream())
            .toList();
    return Optional.of(own).filter(all -> !all.isEmpty());
  }
}
