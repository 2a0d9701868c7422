package dev.swarmsim.simulator.engine;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Volume operations of an Engine. They take no virtual time. */
public interface EngineVolumes {
  /** Returns all volumes, sorted by name. */
  List<VolumeInfo> list();

  /**
   * Finds a volume by name.
   *
   * @throws EngineException 404 if there is none of that name
   */
  VolumeInfo find(String name);

  /** Returns the size of the files in a volume. */
  default long sizeBytes(String name) {
    return 0;
  }

  /**
   * Creates a volume, or returns the existing one unchanged.
   *
   * @param name empty to generate 64 hexadecimal digits
   * @param driver empty for {@code local}
   */
  VolumeInfo create(
      String name, String driver, Map<String, String> labels, Map<String, String> options);

  /**
   * Removes a volume.
   *
   * @param force whether to ignore a missing volume
   * @throws EngineException 404 if it does not exist, 409 if a container has it mounted
   */
  void remove(String name, boolean force);

  /**
   * Removes unused volumes and returns their names.
   *
   * @param all whether to include named volumes
   */
  List<String> prune(boolean all, Predicate<VolumeInfo> chosen);
}
