package dev.swarmsim.simulator.engine.builder;

import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.ContainerErrors;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.ImageProgress;
import dev.swarmsim.simulator.engine.RegistryAddress;
import dev.swarmsim.simulator.engine.RegistryLogin;
import dev.swarmsim.simulator.engine.catalog.CatalogEntry;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.json.Scratch;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One {@code docker build}: runs the stages of a Dockerfile in order and tags the result. */
public final class ImageBuild {
  private static final Pattern PROXY = Pattern.compile("(?i)(https?|ftp|no|all)_proxy");

  /** Pulls the images that a build refers to. */
  public interface BasePuller {
    CompletableFuture<?> pull(
        String reference, RegistryLogin login, Consumer<ImageProgress> progress);
  }

  private final BuildRequest request;
  private final Engine engine;
  private final VirtualClock clock;
  private final BasePuller puller;
  private final List<Instruction> steps;
  private final CopyInstruction.CopySource context;
  private final SortedMap<String, String> globalArguments = new TreeMap<>();
  private final SortedSet<String> unusedArguments;
  private final List<BuildStage> stages = new ArrayList<>();
  private final List<String> stageNames = new ArrayList<>();
  private Consumer<ImageProgress> progress = _ -> {};
  private boolean cancelled;

  /**
   * Parses the Dockerfile.
   *
   * @throws EngineException if it is missing or malformed
   */
  public ImageBuild(BuildRequest request, Engine engine, VirtualClock clock, BasePuller puller) {
    this.request = request;
    this.engine = engine;
    this.clock = clock;
    this.puller = puller;
    this.steps = Dockerfile.read(request);
    this.unusedArguments = new TreeSet<>(request.arguments().keySet());
    unusedArguments.removeIf(PROXY.asMatchPredicate());
    globalArguments.putAll(Platforms.arguments("BUILD", Platforms.NATIVE));
    globalArguments.putAll(Platforms.arguments("TARGET", targetPlatform()));
    globalArguments.replaceAll((name, value) -> request.arguments().getOrDefault(name, value));
    unusedArguments.removeAll(globalArguments.keySet());
    // Clients apply .dockerignore, but always send these two files.
    var files = new TreeMap<>(request.context());
    var ignore = new DockerIgnore(files.getOrDefault(DockerIgnore.PATH, ""));
    Stream.of(DockerIgnore.PATH, FileTrees.resolve("/", request.dockerfile()))
        .filter(ignore::excludes)
        .forEach(files::remove);
    this.context = new CopyInstruction.CopySource(files, true, true);
  }

  private String targetPlatform() {
    return request.arguments().getOrDefault(Platforms.TARGET, Platforms.NATIVE);
  }

  /**
   * Runs the build once and returns the id of the image. A failed step gives a {@link
   * BuildException}.
   */
  public CompletableFuture<String> run(Consumer<ImageProgress> output) {
    progress = output;
    Dockerfile.otherFrontend(request)
        .ifPresent(name ->
            print(
                BuildStage.noteLine(
                    "swarmsim does not run the frontend %s; it reads an ordinary Dockerfile"
                        .formatted(name))));
    CompletableFuture<Void> chain = CompletableFuture.completedFuture(null);
    for (int i = 0; i < steps.size(); i++) {
      int index = i;
      chain = chain.thenCompose(_ -> step(index));
    }
    return chain.thenApply(_ -> finish());
  }

  /** Stops the build before its next step. */
  public void cancel() {
    cancelled = true;
  }

  private void print(String text) {
    progress.accept(new ImageProgress.Text(text));
  }

  private CompletableFuture<Void> step(int index) {
    if (cancelled) {
      throw new BuildException("Build cancelled");
    }
    Instruction step = steps.get(index);
    print("Step " + (index + 1) + "/" + steps.size() + " : " + step.text());
    print("\n");
    if (stages.isEmpty() && step.keyword() == Instruction.Keyword.ARG) {
      globalArguments.putAll(arguments(step, WordExpander.of(step, globalArguments)));
      return CompletableFuture.completedFuture(null);
    }
    boolean endsStage =
        index + 1 == steps.size() || steps.get(index + 1).keyword() == Instruction.Keyword.FROM;
    return (step.keyword() == Instruction.Keyword.FROM ? from(step) : dispatch(step))
        .thenRun(() -> {
          String id = stages.getLast().imageId();
          print(" ---> " + Image.shortId(id) + "\n");
          if (endsStage && !id.isEmpty()) {
            progress.accept(new ImageProgress.Aux(Map.of("ID", id)));
          }
        });
  }

  private CompletableFuture<Void> dispatch(Instruction step) {
    BuildStage stage = stages.getLast();
    return switch (step.keyword()) {
      case ARG -> stage.declare(step, arguments(step, stage.expander(step)));
      case RUN -> runWithMounts(stage, step);
      case ADD, COPY ->
          step.flags().containsKey("from")
              ? copySource(step.flags().get("from"))
                  .thenCompose(image -> stage.copy(step, CopyInstruction.CopySource.of(image)))
              : stage.copy(step, context);
      default -> stage.configure(step);
    };
  }

  private CompletableFuture<Void> runWithMounts(BuildStage stage, Instruction step) {
    List<RunMount> mounts = step.mounts(stage.expander(step));
    var sources = new TreeMap<String, CopyInstruction.CopySource>();
    CompletableFuture<Void> chain = CompletableFuture.completedFuture(null);
    for (String from : mounts.stream().flatMap(mount -> mount.from().stream()).toList()) {
      chain =
          chain
              .thenCompose(_ -> copySource(from))
              .thenAccept(image -> sources.put(from, CopyInstruction.CopySource.of(image)));
    }
    return chain.thenCompose(
        _ -> stage.run(step, mounts, mount -> mount.from().map(sources::get).orElse(context)));
  }

  /**
   * Returns the values of an ARG: from the request, else its default, else from before the first
   * FROM.
   */
  private Map<String, String> arguments(Instruction step, UnaryOperator<String> expand) {
    var values = new TreeMap<String, String>();
    for (String word : step.words()) {
      String[] pair = word.split("=", 2);
      unusedArguments.remove(pair[0]);
      String value =
          request
              .arguments()
              .getOrDefault(
                  pair[0], pair.length == 2 ? expand.apply(pair[1]) : globalArguments.get(pair[0]));
      if (value != null) {
        values.put(pair[0], value);
      }
    }
    return values;
  }

  private CompletableFuture<Void> from(Instruction step) {
    String written = step.words().getFirst();
    String name = WordExpander.of(step, globalArguments).apply(written);
    if (name.isEmpty()) {
      throw new BuildException("base name (%s) should not be blank".formatted(written));
    }
    if (!step.stageName().isEmpty() && stageNames.contains(step.stageName())) {
      throw new BuildException("duplicate name " + step.stageName());
    }
    String platform =
        WordExpander.of(step, globalArguments)
            .apply(step.flags().getOrDefault("platform", targetPlatform()));
    if (!Platforms.isNative(platform)) {
      print(
          BuildStage.noteLine(
              "swarmsim has only images for linux/amd64, and uses one in place of " + platform));
    }
    return stageOrImage(name)
        .thenCompose(base -> {
          stages.add(
              new BuildStage(base, !request.noCache(), engine.content(), clock, this::print));
          stageNames.add(step.stageName());
          return triggers(base.config().onBuild());
        });
  }

  private CompletableFuture<Void> triggers(List<String> lines) {
    if (!lines.isEmpty()) {
      print("# Executing " + lines.size() + " build trigger" + (lines.size() > 1 ? "s\n" : "\n"));
    }
    CompletableFuture<Void> chain = CompletableFuture.completedFuture(null);
    for (String line : lines) {
      Iterator<String> rest = line.lines().iterator();
      String first = rest.hasNext() ? rest.next() : "";
      chain = chain.thenCompose(_ -> dispatch(Instruction.parse(first, '\\', rest)));
    }
    return chain;
  }

  private CompletableFuture<Image> copySource(String from) {
    String invalid = "invalid from flag value " + from + ": ";
    int index =
        from.matches("\\d{1,9}")
            ? Integer.parseInt(from)
            : stageNames.indexOf(from.toLowerCase(Locale.ROOT));
    if (index >= stages.size() - 1) {
      throw new BuildException(
          invalid
              + (index < stages.size() ? "refers to current build stage" : "index out of bounds"));
    }
    if (index >= 0) {
      return CompletableFuture.completedFuture(stages.get(index).image());
    }
    // Every public name can be pulled, which would hide a misspelled stage.
    if (from.matches("[\\w.-]+")
        && !CatalogEntry.repositories().contains(from)
        && engine.content().image(from).isEmpty()) {
      throw new BuildException(invalid + ContainerErrors.pullDenied(from).getMessage());
    }
    return stageOrImage(from);
  }

  private CompletableFuture<Image> stageOrImage(String name) {
    int stage = stageNames.indexOf(name.toLowerCase(Locale.ROOT));
    if (stage >= 0 || name.equals("scratch")) {
      return CompletableFuture.completedFuture(
          stage >= 0 ? stages.get(stage).image() : Scratch.IMAGE);
    }
    CompletableFuture<?> present =
        request.pull() || engine.content().image(name).isEmpty()
            ? puller.pull(
                name, request.logins().apply(RegistryAddress.of(ImageName.of(name))), progress)
            : CompletableFuture.completedFuture(null);
    return present.thenApply(_ ->
        engine.content().image(name).orElseThrow(() -> ContainerErrors.noSuchImage(name)).image());
  }

  private String finish() {
    String id = stages.getLast().imageId();
    if (id.isEmpty()) {
      throw new BuildException("No image was generated. Is your Dockerfile empty?");
    }
    if (!unusedArguments.isEmpty()) {
      print(
          "[Warning] One or more build-args [%s] were not consumed\n"
              .formatted(String.join(" ", unusedArguments)));
    }
    print("Successfully built " + Image.shortId(id) + "\n");
    for (String tag : request.tags()) {
      engine.images().tag(id, tag);
      engine.registries().requirePush(ImageName.of(tag));
      print("Successfully tagged " + ImageName.of(tag).tagged() + "\n");
    }
    return id;
  }
}
