package dev.swarmsim.simulator.cluster.exercise;

import dev.swarmsim.simulator.cluster.Asset;
import dev.swarmsim.simulator.cluster.SimCluster;
import dev.swarmsim.simulator.container.files.FileStore;
import dev.swarmsim.simulator.container.files.UnixPaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The files that users keep on the machines, such as backups and notes, for the goal {@code keeps}.
 * A file may be edited, and moved to any place that survives a reboot.
 */
record HomeFiles(SimCluster cluster, List<String> gone) {
  static final String KIND = "file";

  private static final List<String> DIRECTORIES = List.of("/root", "/home", "/var/backups");

  /** Returns each file under the name of its machine and its path, without the hidden ones. */
  List<Asset> assets() {
    var assets = new ArrayList<Asset>();
    stores()
        .forEach((machine, files) -> {
          for (String directory : DIRECTORIES) {
            for (String path : files.paths(directory)) {
              if (!path.contains("/.") && files.isFile(path)) {
                assets.add(
                    Asset.of(
                        KIND,
                        machine + path,
                        Asset.Aspect.IDENTITY,
                        files.text(path).stream().toList()));
              }
            }
          }
        });
    return assets;
  }

  /** Returns whether some machine has a file with the name or the content of an earlier one. */
  boolean has(Asset file) {
    String ending = file.name().substring(file.name().lastIndexOf('/'));
    for (FileStore files : stores().values()) {
      for (String path : files.paths("/")) {
        if (!UnixPaths.isIn(path, "/tmp")
            && (path.endsWith(ending)
                || files.text(path).filter(file.values()::contains).isPresent())) {
          return true;
        }
      }
    }
    return false;
  }

  private Map<String, FileStore> stores() {
    var stores = new TreeMap<String, FileStore>();
    for (String machine : cluster.view().names()) {
      if (!gone.contains(machine)) {
        cluster.access(machine).ifPresent(access -> stores.put(machine, access.files().store()));
      }
    }
    return stores;
  }
}
