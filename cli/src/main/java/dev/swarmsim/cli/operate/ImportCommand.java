package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.operate.remote.DockerHost;
import dev.swarmsim.cli.operate.remote.DockerHostOptions;
import dev.swarmsim.cli.operate.remote.ReadOnlyClient;
import dev.swarmsim.cli.output.ReplacedFile;
import dev.swarmsim.cli.text.DurationConverter;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.cli.text.ShellQuoting;
import dev.swarmsim.simulator.imported.HiddenValues;
import dev.swarmsim.simulator.imported.ImportException;
import dev.swarmsim.simulator.imported.ImportSummary;
import dev.swarmsim.simulator.imported.SwarmCapture;
import dev.swarmsim.simulator.imported.SwarmFile;
import dev.swarmsim.simulator.imported.source.LiveSwarmReader;
import dev.swarmsim.simulator.run.BrokenInvariantException;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.FileLimit;
import dev.swarmsim.simulator.scenario.read.EmbeddedSwarm;
import dev.swarmsim.simulator.swarm.AssumedTasks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reads a real swarm into a swarm file. */
@picocli.CommandLine.Command(
    header = "Reads your swarm into a file that the other commands take.",
    description =
        "Finds a manager as the docker command does, and sends only GET requests. Environment"
            + " values, commands, label values, driver options and config data are replaced by"
            + " hashes. Names, images, addresses and node labels are kept.",
    footer = {
      "  swarmsim import -H ssh://ops@manager1 -o shop.swarm",
      "  swarmsim import --context production",
      "  swarmsim import nodes.json services.json tasks.json  saved from docker inspect",
      "  swarmsim import ticket.txt  docker node ls and docker service ls"
    })
public final class ImportCommand extends CliCommand {
  private static final int KEY_BYTES = 16;

  @Parameters(
      paramLabel = "FILE|DIR",
      description = "Saved output of docker, or - for standard input (default: read a live swarm).")
  private List<Path> saved = new ArrayList<>();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description = "File to write, or - for standard output (default: my.swarm).")
  private Path output = Path.of("my.swarm");

  @Option(
      names = "--with-values",
      description = "Keep the private values, including any passwords.")
  private boolean withValues;

  @Option(
      names = "--forget-key",
      description =
          "Discard the hash key, so that guesses cannot be tested. A plan then shows hidden values"
              + " as changed.")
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

  @Mixin private DockerHostOptions engine;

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
    if (withValues && forgetKey) {
      throw usage("use either --with-values or --forget-key, not both");
    }
    if (!saved.isEmpty() && engine.namesEngine()) {
      throw usage("import reads either files or a live swarm; name the file to write with -o");
    }
    if (!toStandardOutput() && !output.toString().endsWith(".swarm")) {
      throw usage("the name of the output file must end in .swarm");
    }
    try {
      SwarmFile read =
          saved.isEmpty()
              ? SwarmFile.of(hide(live()))
              : AssumedTasks.addTo(
                  SwarmFile.of(hide(SavedOutputFiles.read(saved, context, this::earlierImport))));
      SwarmFile file = down.isEmpty() ? read : read.withDown(down);
      if (!EmbeddedSwarm.fits(file.text())) {
        throw new ImportException(
            "the swarm is too large: %s, including ended ones; about 70,000 fit into a swarm file"
                .formatted(ImportSummary.count(file.objects().getTasksCount(), "task")));
      }
      write(file.text());
      report(file, toStandardOutput() ? this::printError : this::print);
      return ExitCode.SUCCESS;
    } catch (ImportException | BrokenInvariantException failed) {
      throw new UserErrorException(ExitCode.INVALID_SCENARIO, failed.getMessage());
    } catch (CancellationException interrupted) {
      return ExitCode.INTERRUPTED;
    }
  }

  private boolean toStandardOutput() {
    return output.toString().equals("-");
  }

  private SwarmCapture live() {
    DockerHost host = engine.resolve(context.environment());
    Map<String, String> headers = engine.headers(context.environment(), this::printError);
    Optional<String> version = DockerHostOptions.apiVersion(context.environment());
    try (var client = new ReadOnlyClient(host, headers, timeoutNanos, context.interrupted())) {
      return new LiveSwarmReader(client, version).read(this::earlierImport);
    } catch (IOException | ImportException failed) {
      throw new ImportException("cannot import from " + host + ": " + failed.getMessage());
    }
  }

  private Optional<SwarmFile> earlierImport() {
    return earlier
        .or(() -> Optional.of(output).filter(Files::isRegularFile))
        .map(
            file -> {
              try {
                return SwarmFile.parse(FileLimit.SWARM.readText(file));
              } catch (IOException unreadable) {
                throw new ImportException(
                    "cannot read \"" + file + "\": " + IoErrorText.of(unreadable));
              } catch (ImportException invalid) {
                throw new ImportException(file + ": " + invalid.getMessage());
              }
            });
  }

  private SwarmCapture hide(SwarmCapture capture) {
    if (withValues) {
      return capture;
    }
    byte[] key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    // An earlier import, and a served copy of one, have a key already.
    HiddenValues values =
        Optional.of(capture.hidden())
            .filter(HiddenValues::canCompare)
            .or(
                () ->
                    earlier
                        .flatMap(named -> earlierImport())
                        .map(SwarmFile::hidden)
                        .filter(HiddenValues::canCompare))
            .orElseGet(() -> new HiddenValues(HexFormat.of().formatHex(key)));
    SwarmCapture hidden = values.hide(capture);
    return forgetKey ? hidden.withoutKey() : hidden;
  }

  /** Replaces the file with one that only its owner can read. */
  private void write(String text) {
    if (toStandardOutput()) {
      printData(text, context);
      return;
    }
    try (ReplacedFile file = ReplacedFile.open(output, true)) {
      file.write(text.getBytes(StandardCharsets.UTF_8));
      file.commit();
    } catch (IOException failed) {
      throw usage("cannot write \"" + output + "\": " + IoErrorText.of(failed));
    }
  }

  private void report(SwarmFile file, Consumer<String> lines) {
    lines.accept("read " + ImportSummary.of(file));
    file.notes().forEach(note -> lines.accept(note.replace("\n", "\\n")));
    lines.accept("assumed: a local network, images pull in seconds, bind mount sources exist");
    if (withValues) {
      lines.accept("warning: the file contains environment values, commands and config data");
    } else if (file.hidden().canCompare()) {
      lines.accept(
          "note: the file allows guessing weak passwords; use --forget-key for one that you share");
    }
    if (!toStandardOutput()) {
      lines.accept(
          "wrote %s; next: %s %s %s"
              .formatted(
                  output,
                  ShellQuoting.quote(context.command()),
                  file.hasQuorum() ? "check" : "recover",
                  ShellQuoting.quote(output.toString())));
    }
  }

  private static UserErrorException usage(String message) {
    return new UserErrorException(ExitCode.USAGE, message);
  }
}
