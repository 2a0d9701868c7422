package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.ImageFiles;
import dev.swarmsim.simulator.container.files.MountTable;
import dev.swarmsim.simulator.container.settings.StartChecks;
import dev.swarmsim.simulator.container.shell.MachineProgram;
import dev.swarmsim.simulator.container.shell.SystemView;
import dev.swarmsim.simulator.container.tool.Toolset;
import dev.swarmsim.simulator.container.utility.Utilities;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What one process sees of its container's image, other processes and networks. It caches the
 * results that are costly because they need an evaluation of the main process.
 */
final class ContainerSystem implements SystemView {
  private final Processes container;
  private final long startedNanos;
  private final boolean isMain;
  private Toolset toolset;
  private ImageFiles imageFiles;
  private MountTable mounts;
  private Set<String> removedByMain;
  private Optional<Gap> ofOwnFiles = Optional.empty();
  private long ofOwnFilesNanos = -1;

  /**
   * Creates the view of a process.
   *
   * @param startedNanos the start time of the process, which receives later changes of files itself
   * @param isMain whether it is the main process, which must not be evaluated again from here
   */
  ContainerSystem(Processes container, long startedNanos, boolean isMain) {
    this.container = container;
    this.startedNanos = startedNanos;
    this.isMain = isMain;
  }

  @Override
  public Map<String, MachineProgram> programs() {
    return Utilities.ALL;
  }

  @Override
  public Toolset toolset() {
    toolset = toolset == null ? findToolset() : toolset;
    return toolset;
  }

  private Toolset findToolset() {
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
    imageFiles = imageFiles == null ? findImageFiles() : imageFiles;
    return imageFiles;
  }

  private ImageFiles findImageFiles() {
    ImageProgram program = container.program();
    if (program.image().origin().isEmpty()) {
      return ImageFiles.NONE;
    }
    // A build step that was assumed to succeed, and not run, may have changed any file.
    ImageFiles listed = ImageFiles.of(program.repository(), !program.hasUnknownBase());
    return program.hasAssumedLayers() ? listed.onlyDirectories() : listed;
  }

  @Override
  public boolean wasRemoved(String path) {
    if (removedByMain == null) {
      removedByMain =
          (isMain ? List.<FileChange>of() : container.mainChanges())
              .stream()
                  .filter(change -> change.kind() == FileChange.Kind.DELETE)
                  .map(FileChange::path)
                  .collect(Collectors.toSet());
    }
    return removedByMain.contains(path) || container.wasDeleted(path, startedNanos);
  }

  @Override
  public Optional<Gap> gap(String path, long atNanos) {
    mounts = mounts == null ? ProcessContexts.mounts(container.container()) : mounts;
    Optional<String> onHost = mounts.toHost(path);
    ImageProgram program = container.program();
    if (onHost.isPresent()) {
      return container.hostFiles().gap(onHost.get(), atNanos);
    } else if ("".equals(program.image().files().get(path)) && program.hasAssumedLayers()) {
      return Optional.of(
          new Gap(
              path + " may be the output of a program that the build has not run",
              Gap.Effect.SKIPS));
    } else if (isMain || mounts.isReadOnly(path) || path.startsWith("/run/secrets")) {
      return Optional.empty();
    } else if (ofOwnFilesNanos != container.ageNanos()) {
      ofOwnFilesNanos = container.ageNanos();
      ofOwnFiles = container.undone().ofOwnFiles();
    }
    return container
        .undone()
        .ofFile(path)
        .flatMap(own -> own.after(ofOwnFiles))
        .or(() -> ofOwnFiles)
        .filter(_ -> !container.injectedFiles().containsKey(path));
  }

  @Override
  public boolean isDetached() {
    return isMain && !UnsupportedCommands.isAwaited(container.container());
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

  /** A container that shares a network, as in a pod, has no addresses of its own. */
  @Override
  public Optional<List<String>> addresses() {
    List<String> own =
        container.container().task().getNetworksList().stream()
            .flatMap(attachment -> attachment.getAddressesList().stream())
            .toList();
    return Optional.of(own).filter(all -> !all.isEmpty());
  }
}
