package dev.swarmsim.simulator.engine;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.engine.image.Image;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/** The content of one node's images and containers, for build, commit, cp, save and load. */
public interface EngineContent {
  /** Returns all images, including intermediate ones, newest first. */
  List<LocalImage> images();

  /** Finds an image by tag, digest, id or id prefix. */
  Optional<LocalImage> image(String reference);

  /**
   * Stores an image without a name.
   *
   * @param parentId empty for none
   */
  void add(Image image, String parentId);

  /** Returns the images that this node derived from an image, newest first. */
  List<Image> children(String parentId);

  /** Runs the command of a RUN instruction on a file system. The caller waits for its duration. */
  CommandResult run(ContainerSpec process, SortedMap<String, String> files);

  /** Like {@link #run(ContainerSpec, SortedMap)}, with what is known of the image so far. */
  default CommandResult run(Image image, ContainerSpec process, SortedMap<String, String> files) {
    return run(process, files);
  }

  /**
   * The outcome of a RUN instruction.
   *
   * @param files the file system afterwards
   * @param assumed the commands that are not simulated and were assumed to succeed
   */
  record CommandResult(
      int exitCode,
      long durationNanos,
      List<LogLine> output,
      Map<String, String> files,
      List<String> assumed) {}

  /** Completes after a delay, or fails if the daemon exits first. */
  CompletableFuture<Void> sleep(long nanos);

  /** Returns the files that a container sees, including those in its mounts. */
  SortedMap<String, String> files(Container container);

  /** Returns the files of a container without its mounts, secrets and generated files. */
  SortedMap<String, String> rootFiles(Container container);

  /**
   * Writes files into a container, which need not be running.
   *
   * @throws EngineException if a path is read-only
   */
  void write(Container container, SortedMap<String, String> files);

  /**
   * Returns whether a real container may have files at a path at which the simulated one has none.
   */
  default boolean isUnknown(Container container, String path) {
    return false;
  }

  /** Returns why the real container may have other files. */
  default Optional<Gap> gapOfFiles(Container container) {
    return Optional.empty();
  }
}
