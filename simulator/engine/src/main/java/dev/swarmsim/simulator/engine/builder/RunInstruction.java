package dev.swarmsim.simulator.engine.builder;

import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import dev.swarmsim.simulator.engine.image.Layer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Computes the command of one RUN, and the files that it sees in addition to those of its image.
 */
final class RunInstruction {
  private static final String SCRIPTS = "/dev/pipes";

  private final List<String> command;

  /** The mounted files by target, outer targets first. */
  private final SortedMap<String, SortedMap<String, String>> mounted = new TreeMap<>();

  private final List<Mount> readOnly = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  RunInstruction(
      Instruction step,
      ImageConfig config,
      List<RunMount> mounts,
      Function<RunMount, CopyInstruction.CopySource> sources) {
    this.command = command(step, config);
    if (command.isEmpty()) {
      throw new BuildException("No command specified");
    }
    for (RunMount mount : mounts) {
      mount.note().ifPresent(notes::add);
      if (!mount.isCredential()) {
        mount(mount, mount.target(config.process().getDir()), sources.apply(mount));
      }
    }
  }

  /**
   * A here-document alone is the script, or with {@code #!} the program. Otherwise the shell reads
   * the documents (BuildKit, {@code dockerfile2llb}, {@code dispatchRun}).
   */
  private List<String> command(Instruction step, ImageConfig config) {
    if (step.documents().isEmpty()) {
      return step.command(config);
    }
    if (step.words().size() > 1) {
      return config.inShell(
          step.rest()
              + step.documents().stream()
                  .map(document -> "\n" + document.written() + document.name())
                  .collect(Collectors.joining()));
    }
    Heredoc script = step.documents().getFirst();
    if (!script.written().startsWith("#!")) {
      return config.inShell(script.content());
    }
    String path = FileTrees.resolve(SCRIPTS, script.name());
    mounted.put(
        SCRIPTS,
        new TreeMap<>(
            Map.of(path, FileContent.of(script.content().getBytes(StandardCharsets.UTF_8)))));
    return List.of(path);
  }

  private void mount(RunMount mount, String target, CopyInstruction.CopySource source) {
    if (target.equals("/")) {
      throw new BuildException("invalid mount target \"/\"");
    }
    mounted.put(target, mount.files(source, target));
    // The shell takes a mount's files as complete. In any other, a skipped program may write.
    if (mount.isReadOnly() && source.complete()) {
      readOnly.add(
          Mount.newBuilder().setType(Mount.Type.TMPFS).setTarget(target).setReadOnly(true).build());
    }
  }

  List<String> command() {
    return command;
  }

  /** Returns the mounts that the shell must not write to. */
  List<Mount> readOnlyMounts() {
    return readOnly;
  }

  List<String> notes() {
    return notes;
  }

  /** Returns the part of the cache key that stands for the mounted files; empty without any. */
  String description() {
    return mounted.entrySet().stream()
        .map(mount ->
            "--mount=%s:%s "
                .formatted(mount.getKey(), Image.shortId(FileTrees.digest(mount.getValue()))))
        .collect(Collectors.joining());
  }

  /** Returns the files that the command starts with. */
  SortedMap<String, String> mountOver(SortedMap<String, String> image) {
    SortedMap<String, String> files = withoutTargets(image);
    mounted.values().forEach(mount -> files.putAll(mount));
    return files;
  }

  /** Returns the layer's files, given those of the image and those after the command. */
  SortedMap<String, String> changes(SortedMap<String, String> image, Map<String, String> after) {
    SortedMap<String, String> unmounted = withoutTargets(after);
    mounted.keySet().forEach(target -> unmounted.putAll(FileTrees.moved(image, target, target)));
    return Layer.difference(image, unmounted);
  }

  private SortedMap<String, String> withoutTargets(Map<String, String> all) {
    var files = new TreeMap<>(all);
    for (String target : mounted.keySet()) {
      files.remove(target);
      FileTrees.below(files, target).clear();
    }
    return files;
  }
}
