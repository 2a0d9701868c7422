package dev.swarmsim.simulator.docker.image;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.LocalArchives;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.Converters;
import dev.swarmsim.simulator.docker.flag.SpecEdits;
import dev.swarmsim.simulator.docker.output.HumanSize;
import dev.swarmsim.simulator.engine.ImageNameValidator;
import dev.swarmsim.simulator.engine.builder.BuildRequest;
import dev.swarmsim.simulator.engine.builder.DockerIgnore;
import dev.swarmsim.simulator.engine.builder.ImageBuild;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Builds an image from a directory of the user's files, or from a Dockerfile on standard input. */
@Command(
    name = "docker build",
    customSynopsis = "docker build [OPTIONS] PATH | -",
    description = "Build an image from a Dockerfile")
final class BuildCommand extends Subcommand {
  /** The name in the context for a Dockerfile from outside it. */
  private static final String ADDED = ".dockerfile";

  @Option(
      names = {"-t", "--tag"},
      paramLabel = "NAME",
      description = "Name of the image.")
  private List<String> tags = new ArrayList<>();

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "The Dockerfile (default PATH/Dockerfile).")
  private String file = "";

  @Option(names = "--build-arg", paramLabel = "NAME=VALUE", description = "Value for an ARG.")
  private List<String> buildArguments = new ArrayList<>();

  @Option(
      names = "--label",
      converter = Converters.Label.class,
      paramLabel = "KEY=VALUE",
      description = "Label of the image.")
  private List<String> labels = new ArrayList<>();

  @Option(names = "--target", paramLabel = "STAGE", description = "The last stage to build.")
  private String target = "";

  @Option(names = "--platform", paramLabel = "OS/ARCH", description = "Value of TARGETPLATFORM.")
  private String platform = "";

  @Option(names = "--no-cache", description = "Runs every instruction again.")
  private boolean noCache;

  @Option(names = "--pull", description = "Pulls base images even if they are present.")
  private boolean pull;

  @Option(
      names = {"-q", "--quiet"},
      description = "Prints the image's id only.")
  private boolean quiet;

  @Option(
      names = {"--rm", "--force-rm"},
      description = "No effect: no container is left behind.")
  boolean remove;

  @Override
  public void check() {
    for (String tag : tags) {
      String error = ImageNameValidator.errorMessage(tag);
      if (!error.isEmpty()) {
        throw new DockerException(
            125, "invalid argument \"%s\" for \"-t, --tag\" flag: %s".formatted(tag, error));
      }
    }
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    SortedMap<String, String> files = files(context, arguments().getFirst());
    var held = new StringBuilder();
    var progress = new ProgressLines(quiet ? held::append : context::printText);
    progress
        .out()
        .accept(
            "Sending build context to Docker daemon  "
                + HumanSize.decimal(archiveBytes(files))
                + "\n");
    List<String> values =
        context.environment().complete(buildArguments).stream()
            .filter(argument -> argument.contains("="))
            .toList();
    ImageBuild build =
        context
            .daemon()
            .images()
            .build(
                new BuildRequest(
                        files,
                        file.isEmpty() ? "Dockerfile" : ADDED,
                        List.copyOf(tags),
                        SpecEdits.labels(values),
                        SpecEdits.labels(labels),
                        target,
                        noCache,
                        pull,
                        context::login)
                    .forPlatform(platform));
    context.whenInterrupted(build::cancel);
    return build
        .run(progress)
        .thenAccept(id -> context.printText(quiet ? id + "\n" : ""))
        .exceptionallyCompose(failure -> {
          context.printErrorText(held.toString());
          return ProgressLines.failed(failure);
        });
  }

  private SortedMap<String, String> files(CommandContext context, String directory) {
    if (directory.equals("-")) {
      return new TreeMap<>(Map.of("/Dockerfile", LocalArchives.input(context, "-")));
    }
    String rules = context.files().content(directory + DockerIgnore.PATH).orElse("");
    var ignore = new DockerIgnore(rules);
    SortedMap<String, String> files =
        LocalArchives.directory(
            context.files(),
            directory,
            name ->
                !ignore.excludes(name)
                    || name.equals(".dockerignore")
                    || (file.isEmpty() && name.equalsIgnoreCase("Dockerfile")));
    if (files.isEmpty() && !directory.equals(".")) {
      throw DockerException.refusal(
          "unable to prepare context: path \"%s\" not found".formatted(directory));
    }
    if (!file.isEmpty()) {
      files.put(
          "/" + ADDED,
          (file.equals("-") ? context.stdin() : context.files().content(file))
              .orElseThrow(() -> missing(file)));
      files.put(
          DockerIgnore.PATH, (rules.isEmpty() ? ".dockerignore" : rules) + "\n" + ADDED + "\n");
    } else if (!files.containsKey("/Dockerfile") && !files.containsKey("/dockerfile")) {
      throw missing(directory + "/Dockerfile");
    }
    return files;
  }

  private static DockerException missing(String path) {
    return DockerException.refusal(
        "unable to prepare context: unable to evaluate symlinks in Dockerfile path: lstat %s: no such file or directory"
            .formatted(FileTrees.resolve("/root", path)));
  }

  /**
   * Returns the size of a tar archive: a header and whole blocks for each file, and two blocks at
   * the end.
   */
  private static long archiveBytes(Map<String, String> files) {
    return 512
        * (2
            + files.values().stream()
                .mapToLong(content -> 1 + Math.ceilDiv(FileContent.sizeBytes(content), 512))
                .sum());
  }
}
