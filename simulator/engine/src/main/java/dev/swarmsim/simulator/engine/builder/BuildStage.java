package dev.swarmsim.simulator.engine.builder;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.EngineContent;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import dev.swarmsim.simulator.engine.image.Layer;
import dev.swarmsim.simulator.engine.json.ImageDocuments;
import dev.swarmsim.simulator.engine.json.Scratch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * One stage of a build. Each instruction derives an image from the previous one, or finds it in the
 * cache.
 */
final class BuildStage {
  private static final String NO_OPERATION = "/bin/sh -c #(nop) ";
  private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final EngineContent node;
  private final VirtualClock clock;
  private final Consumer<String> out;
  private final ConfigInstructions settings;
  private final SortedMap<String, String> arguments = new TreeMap<>();
  private Image image;
  private boolean useCache;

  BuildStage(
      Image base, boolean useCache, EngineContent node, VirtualClock clock, Consumer<String> out) {
    this.image = base;
    this.useCache = useCache;
    this.node = node;
    this.clock = clock;
    this.out = out;
    this.settings = new ConfigInstructions(base.config().withOnBuild(List.of()).withDefaultPath());
  }

  Image image() {
    return image;
  }

  /** Returns the id of the current image; empty directly after {@code FROM scratch}. */
  String imageId() {
    return image.equals(Scratch.IMAGE) ? "" : image.id();
  }

  UnaryOperator<String> expander(Instruction step) {
    return WordExpander.of(step, variables());
  }

  /** Returns the variables, of which ENV takes precedence over ARG. */
  private Map<String, String> variables() {
    var variables = new TreeMap<>(arguments);
    variables.putAll(settings.config().environment());
    return variables;
  }

  CompletableFuture<Void> declare(Instruction step, Map<String, String> values) {
    arguments.putAll(values);
    return metadata(" ARG " + step.rest(), new TreeMap<>());
  }

  CompletableFuture<Void> configure(Instruction step) {
    String shown = settings.apply(step, expander(step));
    var files = new TreeMap<String, String>();
    if (step.keyword() != Instruction.Keyword.WORKDIR) {
      return metadata(" " + step.keyword() + " " + shown, files);
    }
    if (!FileTrees.isDirectory(Layer.flatten(image.layers()), shown)) {
      files.put(FileTrees.asDirectory(shown), "");
    }
    return metadata("WORKDIR " + shown, files);
  }

  private CompletableFuture<Void> metadata(String description, SortedMap<String, String> files) {
    return derive(
        NO_OPERATION + description,
        () -> inContainer(_ -> CompletableFuture.completedFuture(files)));
  }

  CompletableFuture<Void> copy(Instruction step, CopyInstruction.CopySource source) {
    var copy = new CopyInstruction(step, variables(), source, image);
    return derive(
        NO_OPERATION + copy.description(),
        () -> {
          copy.notes().forEach(this::note);
          return CompletableFuture.completedFuture(copy.files());
        });
  }

  /** Runs a command. {@code sources} returns what provides the files of each of its mounts. */
  CompletableFuture<Void> run(
      Instruction step,
      List<RunMount> mounts,
      Function<RunMount, CopyInstruction.CopySource> sources) {
    ImageConfig config = settings.config();
    var run = new RunInstruction(step, config, mounts, sources);
    List<String> command = run.command();
    var visible = new TreeMap<>(arguments);
    visible.keySet().removeAll(config.environment().keySet());
    List<String> variables = ConfigInstructions.assignments(visible);
    String prefix =
        variables.isEmpty() ? "" : "|" + variables.size() + " " + String.join(" ", variables) + " ";
    ContainerSpec.Builder process =
        config.process().toBuilder()
            .clearCommand()
            .clearArgs()
            .addAllArgs(command)
            .clearMounts()
            .addAllMounts(run.readOnlyMounts())
            .addAllEnv(variables);
    return derive(
        prefix + run.description() + String.join(" ", command),
        () -> inContainer(id -> execute(step, run, process.setHostname(id).build())));
  }

  private CompletableFuture<SortedMap<String, String>> execute(
      Instruction step, RunInstruction run, ContainerSpec process) {
    run.notes().forEach(this::note);
    var before = CopyInstruction.CopySource.of(image);
    SortedMap<String, String> files = run.mountOver(before.files());
    String program = process.getArgs(0);
    if (before.complete()
        && files.keySet().stream()
            .noneMatch(path -> path.endsWith("/" + FileTrees.name(program)))) {
      throw new BuildException(
          "failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: \"%1$s\": stat %1$s: no such file or directory: unknown"
              .formatted(program));
    }
    EngineContent.CommandResult result = node.run(image, process, files);
    String line = String.join(" ", process.getArgsList());
    return node.sleep(result.durationNanos())
        .thenApply(_ -> {
          result
              .output()
              .forEach(printed ->
                  out.accept(
                      printed.error()
                          ? "\u001b[91m" + printed.text() + "\n\u001b[0m"
                          : printed.text() + "\n"));
          SortedMap<String, String> changes = run.changes(before.files(), result.files());
          if (!result.assumed().isEmpty()) {
            note(
                "swarmsim does not run %s; assumed to succeed"
                    .formatted(String.join(", ", result.assumed())));
            if (step.flags().getOrDefault("network", "").equals("none")) {
              note("swarmsim does not check that what it does not run works with --network=none");
            }
            changes.putAll(Layer.unknownFiles(image.id() + run.description() + line));
          }
          if (result.exitCode() != 0) {
            throw new BuildException(
                result.exitCode(),
                "The command '" + line + "' returned a non-zero code: " + result.exitCode());
          }
          return changes;
        });
  }

  private void note(String text) {
    out.accept(noteLine(text));
  }

  /** Formats a remark about something that is not simulated. */
  static String noteLine(String text) {
    return " ---> [Note] " + text + "\n";
  }

  /** Prints the lines that Docker prints around an intermediate container. */
  private CompletableFuture<SortedMap<String, String>> inContainer(
      Function<String, CompletableFuture<SortedMap<String, String>>> work) {
    String id = Image.shortId(FileContent.digest(image.id() + clock.nowNanos()));
    out.accept(" ---> Running in " + id + "\n");
    return work.apply(id)
        .thenApply(changes -> {
          out.accept("Removing intermediate container " + id + "\n");
          return changes;
        });
  }

  /** Moves to the cached child with this history line and configuration, or else creates it. */
  private CompletableFuture<Void> derive(
      String createdBy, Supplier<CompletableFuture<SortedMap<String, String>>> changes) {
    Optional<Image> cached =
        node.children(imageId()).stream()
            .filter(child ->
                useCache
                    && child.history().size() == image.history().size() + 1
                    && child.history().getLast().createdBy().equals(createdBy)
                    && child.config().equals(settings.config()))
            .findFirst();
    useCache = cached.isPresent();
    if (cached.isPresent()) {
      out.accept(" ---> Using cache\n");
      image = cached.get();
      return CompletableFuture.completedFuture(null);
    }
    return node.sleep(STEP_NANOS)
        .thenCompose(_ -> changes.get())
        .thenAccept(files -> {
          Image child =
              ImageDocuments.extend(
                  image, settings.config(), files, clock.nowNanos(), createdBy, "");
          node.add(child, imageId());
          image = child;
        });
  }
}
