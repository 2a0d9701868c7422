package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.input.ScenarioLoader;
import dev.swarmsim.cli.operate.kube.KubeImportOptions;
import dev.swarmsim.cli.operate.kube.KubeImporter;
import dev.swarmsim.cli.operate.remote.DockerHostOptions;
import dev.swarmsim.cli.operate.source.ImportRequest;
import dev.swarmsim.cli.operate.source.Importer;
import dev.swarmsim.cli.operate.source.SavedInput;
import dev.swarmsim.cli.operate.swarm.SwarmImporter;
import dev.swarmsim.cli.recording.SessionDirectory;
import dev.swarmsim.cli.text.DurationConverter;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.simulator.advice.outage.OutageScenario;
import dev.swarmsim.simulator.base.stored.ReplacedFile;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.run.BrokenInvariantException;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.orchestrators.Orchestrators;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.FileLimit;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reads a real swarm or cluster into a file, with the {@link Importer} of its orchestrator. */
@picocli.CommandLine.Command(
    header = "Reads your swarm or cluster into a file that other commands take.",
    description =
        "Finds a manager as the docker command does, and sends only GET requests. For Kubernetes,"
            + " it runs your kubectl get. Environment values, commands, annotations, a swarm's"
            + " label values, driver options and config data are replaced by hashes. Names, images,"
            + " addresses and node labels are kept.",
    footer = {
      "  swarmsim import -H ssh://ops@manager1 -o shop.swarm",
      "  swarmsim import --context production",
      "  swarmsim import nodes.json services.json tasks.json  saved from docker inspect",
      "  swarmsim import ticket.txt  docker node ls and docker service ls",
      "  swarmsim import --orchestrator kubernetes -o shop.cluster",
      "  swarmsim import support-bundle.tar.gz",
      "  swarmsim import --events events.json before.cluster    an outage as a scenario"
    })
public final class ImportCommand extends CliCommand {

  @Parameters(
      paramLabel = "FILE|DIR",
      description =
          "Saved output of docker or kubectl, a dump of Kubernetes as a directory, .tar.gz or .zip,"
              + " or - for standard input (default: read a live swarm).")
  private List<Path> saved = new ArrayList<>();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description =
          "File to write, or - for standard output (default: my.swarm, my.cluster or outage.yaml).")
  private Optional<Path> output = Optional.empty();

  @Option(
      names = "--orchestrator",
      paramLabel = "NAME",
      description = "swarm or kubernetes (default: that of the saved output, or swarm).")
  private Optional<String> orchestrator = Optional.empty();

  @Option(
      names = "--with-values",
      description = "Keep the private values, including any passwords.")
  private boolean withValues;

  @Option(
      names = "--forget-key",
      description =
          "Do not store the hash key on this machine. A plan then shows hidden values as changed.")
  private boolean forgetKey;

  @Option(
      names = "--down",
      split = ",",
      paramLabel = "NODE",
      description = "Mark these nodes as powered off.")
  private List<String> down = new ArrayList<>();

  @Option(
      names = "--earlier",
      paramLabel = "FILE",
      description =
          "Earlier import. Its hash key is kept, for diff. It also completes a swarm without a"
              + " leader, as the output file does by default.")
  private Optional<Path> earlier = Optional.empty();

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "Limit for each request (default: 1m).")
  private long timeoutNanos = TimeUnit.MINUTES.toNanos(1);

  @Option(
      names = "--events",
      paramLabel = "FILE|DIR",
      description =
          "Write a scenario that replays these events: kubectl get events as JSON or YAML, a dump,"
              + " docker events, or any JSON around them. Also name an import of the cluster,"
              + " unless the dump has it. Can be repeated.")
  private List<Path> events = new ArrayList<>();

  @Mixin private OutageWindow window;
  @Mixin private DockerHostOptions engine;
  @Mixin private KubeImportOptions kubectl;

  private final CliContext context;

  public ImportCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Optional<Capability> needs() {
    return Optional.of(Capability.IMPORT);
  }

  @Override
  public Integer call() {
    Optional<String> problem = window.problem(!events.isEmpty());
    if (problem.isPresent()) {
      throw usage(problem.get());
    }
    if (withValues && forgetKey) {
      throw usage("use either --with-values or --forget-key, not both");
    }
    if (!saved.isEmpty() && (engine.namesEngine() || kubectl.kubeconfig().isPresent())) {
      throw usage("import reads either files or a live swarm; name the file to write with -o");
    }
    if (saved.stream().anyMatch(SessionDirectory::isSession)) {
      throw usage(
          "this is a recorded session; save it as a scenario with: swarmsim report DIR -o"
              + " FILE.yaml");
    }
    // The first is the default.
    List<Importer> importers =
        List.of(new SwarmImporter(engine), new KubeImporter(kubectl, engine.context()));
    try (var files = new SavedInput(saved, context)) {
      if (!events.isEmpty()) {
        importOutage(importers);
        return ExitCode.SUCCESS;
      }
      Importer importer = choose(importers, files);
      Path file = output.orElse(Path.of("my" + importer.extension()));
      if (!isStandardOutput(file) && !file.toString().endsWith(importer.extension())) {
        throw usage("the name of the output file must end in " + importer.extension());
      }
      Importer.Result result = importer.read(request(files, file));
      write(file, result.text());
      report(file, result, isStandardOutput(file) ? this::printError : this::print);
      return ExitCode.SUCCESS;
    } catch (ImportException | BrokenInvariantException failed) {
      throw new UserErrorException(
          ExitCode.INVALID_SCENARIO,
          failed.getMessage() + (events.isEmpty() ? "" : OutageImport.BY_HAND));
    } catch (CancellationException interrupted) {
      return ExitCode.INTERRUPTED;
    }
  }

  private ImportRequest request(SavedInput files, Path file) {
    return new ImportRequest(
        files, file, earlier, withValues, forgetKey, down, timeoutNanos, context, this::printError);
  }

  private void importOutage(List<Importer> importers) {
    Path file = output.orElse(Path.of("outage.yaml"));
    boolean imported = saved.stream().anyMatch(path -> FileLimit.isImported(path.toString()));
    if (!isStandardOutput(file) && !ScenarioLoader.isYaml(file)) {
      throw usage("--events writes a scenario, so the name of the output file must end in .yaml");
    } else if (!isStandardOutput(file)
        && Stream.concat(events.stream(), saved.stream())
            .anyMatch(input -> absolute(input).equals(absolute(file)))) {
      throw usage("the scenario would replace its input " + file + "; name another file with -o");
    } else if (engine.namesEngine() || importers.stream().anyMatch(Importer::hasOptions)) {
      throw usage("--events reads only files; import the live cluster first, and name that file");
    } else if (imported
        && (saved.size() > 1
            || withValues
            || forgetKey
            || earlier.isPresent()
            || !down.isEmpty())) {
      throw usage(
          "--events takes one imported file as it is; repeat --events for each file of events, and"
              + " omit the options of a new import");
    }

    OutageImport outage;
    try (var files = new SavedInput(events, context)) {
      outage = new OutageImport(files, importers, window);
    }
    if (orchestrator.isPresent()
        && !named(importers, orchestrator.get()).equals(outage.importer())) {
      throw usage(
          "the events are from " + outage.importer().orchestrator() + "; omit --orchestrator");
    }
    ImportedCluster.Parser parser = ScenarioRunner.reader().swarmFiles();
    var lines = new ArrayList<String>();

    OutageScenario.Written scenario;
    if (imported) {
      Path cluster = absolute(saved.getFirst());
      String path = absolute(file).getParent().relativize(cluster).toString().replace('\\', '/');
      scenario =
          outage.write(
              ImportRequest.parse(saved.getFirst(), parser::parse),
              Optional.of(path),
              context.interrupted());
    } else {
      Importer.Result cluster = savedCluster(outage);
      lines.addAll(cluster.report());

      scenario =
          outage.write(parser.parse(cluster.text()), Optional.empty(), context.interrupted());
    }
    lines.addAll(scenario.report());
    write(file, scenario.text());
    report(
        file,
        new Importer.Result(scenario.text(), lines, "run"),
        isStandardOutput(file) ? this::printError : this::print);
  }

  /** Imports the saved output that was named, or else the dump that has the events. */
  private Importer.Result savedCluster(OutageImport outage) {
    try (var files =
        new SavedInput(
            saved.isEmpty()
                ? events.stream()
                    .filter(path -> Files.isRegularFile(path) || Files.isDirectory(path))
                    .toList()
                : saved,
            context)) {
      if (saved.isEmpty() && !files.anyMatch(text -> text.head().contains("nodeInfo"))) {
        throw outage.lacksCluster();
      }
      return outage.importer().read(request(files, Path.of("-")));
    }
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }

  private Importer choose(List<Importer> importers, SavedInput files) {
    Importer chosen =
        orchestrator
            .map(word -> named(importers, word))
            .or(() -> importers.stream().filter(one -> one.recognizes(files)).findFirst())
            .or(() -> importers.stream().filter(Importer::hasOptions).findFirst())
            .or(() ->
                importers.stream()
                    .filter(one ->
                        !files.isEmpty()
                            && output
                                .filter(file -> file.toString().endsWith(one.extension()))
                                .isPresent())
                    .findFirst())
            .orElse(importers.getFirst());
    for (Importer other : importers) {
      if (!other.equals(chosen) && other.hasOptions()) {
        throw usage("one of these options needs --orchestrator " + other.orchestrator());
      }
    }
    return chosen;
  }

  private static Importer named(List<Importer> importers, String word) {
    String name = Orchestrators.named(word).map(OrchestratorProfile::name).orElse("");
    return importers.stream()
        .filter(one -> one.orchestrator().equals(name))
        .findFirst()
        .orElseThrow(() ->
            usage(
                "--orchestrator must be %s, not \"%s\""
                    .formatted(
                        String.join(
                            " or ", importers.stream().map(Importer::orchestrator).toList()),
                        word)));
  }

  private static boolean isStandardOutput(Path file) {
    return file.toString().equals("-");
  }

  /** Replaces the file with one that only its owner can read. */
  private void write(Path path, String text) {
    if (isStandardOutput(path)) {
      printData(text, context);
      return;
    }
    try {
      ReplacedFile.write(path, true, text);
    } catch (IOException failed) {
      throw usage("cannot write \"" + path + "\": " + IoErrorText.of(failed));
    }
  }

  private void report(Path file, Importer.Result result, Consumer<String> lines) {
    result.report().forEach(line -> lines.accept(line.replace("\n", "\\n")));
    if (withValues) {
      lines.accept("warning: the file contains environment values, commands and config data");
    }
    if (!isStandardOutput(file)) {
      lines.accept(
          "wrote %s; next: %s %s %s"
              .formatted(
                  file,
                  DockerCommandLine.quote(context.command()),
                  result.next(),
                  DockerCommandLine.quote(file.toString())));
    }
  }

  private static UserErrorException usage(String message) {
    return new UserErrorException(ExitCode.USAGE, message);
  }
}
