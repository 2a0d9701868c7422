package dev.swarmsim.cli.operate.swarm;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.operate.remote.DockerHost;
import dev.swarmsim.cli.operate.remote.DockerHostOptions;
import dev.swarmsim.cli.operate.remote.ReadOnlyClient;
import dev.swarmsim.cli.operate.source.ImportRequest;
import dev.swarmsim.cli.operate.source.Importer;
import dev.swarmsim.cli.operate.source.SavedFile;
import dev.swarmsim.cli.operate.source.SavedInput;
import dev.swarmsim.simulator.advice.outage.EventImport;
import dev.swarmsim.simulator.advice.swarm.outage.SwarmEventImport;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.engine.imported.ImportGap;
import dev.swarmsim.simulator.engine.imported.ImportSummary;
import dev.swarmsim.simulator.engine.imported.SwarmCapture;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.engine.imported.source.LiveSwarmReader;
import dev.swarmsim.simulator.engine.imported.source.SavedOutput;
import dev.swarmsim.simulator.scenario.read.EmbeddedSwarm;
import dev.swarmsim.simulator.swarm.AssumedTasks;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads a swarm from a manager, or from saved output of docker. */
public record SwarmImporter(DockerHostOptions engine) implements Importer {
  @Override
  public String orchestrator() {
    return "swarm";
  }

  @Override
  public String extension() {
    return ".swarm";
  }

  /** The output of docker has too many forms, so it is what no other importer recognizes. */
  @Override
  public boolean recognizes(SavedInput saved) {
    return false;
  }

  @Override
  public boolean hasOptions() {
    return engine.hasDockerOptions();
  }

  @Override
  public EventImport events() {
    return new SwarmEventImport();
  }

  @Override
  public Result read(ImportRequest request) {
    SwarmFile read =
        request.saved().isEmpty()
            ? hide(live(request), request)
            : AssumedTasks.addTo(hide(saved(request), request));
    SwarmFile file = request.down().isEmpty() ? read : read.withDown(request.down());
    if (!EmbeddedSwarm.fits(file.text())) {
      throw new ImportException(
          "the swarm is too large: %s, including ended ones; about 70,000 fit into a swarm file"
              .formatted(Prose.count(file.objects().getTasksCount(), "task")));
    }
    var report = new ArrayList<>(file.notes());
    report.addFirst("read " + ImportSummary.of(file));
    report.add("assumed: a local network, images pull in seconds, bind mount sources exist");
    return new Result(file.text(), report, file.hasQuorum() ? "check" : "recover");
  }

  private static SwarmCapture saved(ImportRequest request) {
    var output = new SavedOutput();
    List<SavedFile> files = request.saved().topFiles();
    if (files.isEmpty()) {
      throw new ImportException(
          "there is no saved output of docker or kubectl in that directory"
              + (request.saved().unopened().isEmpty()
                  ? ""
                  : "; to read an archive, name it: " + Prose.list(request.saved().unopened())));
    }
    Instant savedAt = Collections.max(files.stream().map(SavedFile::modified).toList());
    files.forEach(file -> output.read(file.name(), file.text()));
    return output.capture(
        Duration.between(VirtualClock.EPOCH, savedAt).toNanos(), () -> earlier(request));
  }

  private SwarmCapture live(ImportRequest request) {
    CliContext context = request.context();
    DockerHost host = engine.resolve(context.environment());
    Map<String, String> headers = engine.headers(context.environment(), request.warnings());
    Optional<String> version = DockerHostOptions.apiVersion(context.environment());
    try (var client =
        new ReadOnlyClient(host, headers, request.timeoutNanos(), context.interrupted())) {
      return new LiveSwarmReader(client, version).read(() -> earlier(request));
    } catch (IOException | ImportException failed) {
      throw new ImportException("cannot import from " + host + ": " + failed.getMessage());
    }
  }

  private static Optional<SwarmFile> earlier(ImportRequest request) {
    return request
        .earlier()
        .or(() -> Optional.of(request.output()).filter(Files::isRegularFile))
        .map(file -> ImportRequest.parse(file, SwarmFile::parse));
  }

  private static SwarmFile hide(SwarmCapture capture, ImportRequest request) {
    if (request.withValues()) {
      return SwarmFile.of(
          capture.hidden().canCompare() && request.keep(capture.hidden())
              ? capture
              : capture.withoutKey());
    }
    // An earlier import, and a served copy of one, have a key already.
    HiddenValues values =
        Optional.of(capture.hidden())
            .filter(HiddenValues::canCompare)
            .or(() ->
                request
                    .earlier()
                    .flatMap(_ -> earlier(request))
                    .map(SwarmFile::hidden)
                    .filter(HiddenValues::canCompare))
            .orElseGet(request::newKey);
    // Placeholders that came without their key do not fit a new one.
    boolean keepsKey = !ImportGap.HASH_KEY.isIn(capture) && request.keep(values);
    SwarmFile hidden = SwarmFile.hiding(capture, values);
    return keepsKey ? hidden : hidden.with(hidden.capture().withoutKey());
  }
}
