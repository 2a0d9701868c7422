package dev.swarmsim.simulator.runner.exercise;

import dev.swarmsim.simulator.container.files.FileStore;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.run.cluster.Asset;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The files that users keep on the machines, such as backups and notes, for the goal {@code keeps}.
 * A file may be extended, and moved to any place that survives a reboot.
 */
record HomeFiles(SimCluster cluster, List<String> gone) {
  static final String KIND = "file";

  private static final List<String> DIRECTORIES = List.of("/root", "/home", "/var/backups");

  /** Returns the files that are neither hidden nor empty, with names like "m1/root/notes". */
  List<Asset> assets() {
    var assets = new ArrayList<Asset>();
    stores()
        .forEach((machine, files) -> {
          for (String directory : DIRECTORIES) {
            for (String path : files.paths(directory)) {
              String content = path.contains("/.") ? "" : files.text(path).orElse("");
              if (!content.isEmpty()) {
                assets.add(Asset.of(KIND, machine + path, Asset.Aspect.IDENTITY, List.of(content)));
              }
            }
          }
        });
    return assets;
  }

  /** Returns whether some machine has the content of an earlier file, perhaps with additions. */
  boolean hasContentOf(Asset file) {
    String content = (String) file.values().getFirst();
    for (FileStore files : stores().values()) {
      for (String path : files.paths("/")) {
        if (!UnixPaths.isIn(path, "/tmp")
            && files.text(path).filter(text -> text.contains(content)).isPresent()) {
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
