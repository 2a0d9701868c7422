package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.archive.Tar;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.ContainerErrors;
import dev.swarmsim.simulator.engine.dockerd.ContainerArchives;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import dev.swarmsim.simulator.engine.json.ImageDocuments;
import dev.swarmsim.simulator.engine.json.Rfc3339;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/**
 * The operations of {@code docker cp}, {@code export}, {@code commit}, {@code save}, {@code load}
 * and {@code import}.
 */
final class ArchiveOperations {
  /** Go's {@code FileMode} of a directory and of a symbolic link. */
  private static final long DIRECTORY_MODE = (1L << 31) | 0755;

  private static final long LINK_MODE = (1L << 27) | 0777;
  private static final long DIRECTORY_BYTES = 4096;

  private ArchiveOperations() {}

  static void addTo(Routes routes) {
    routes
        .add("HEAD", "/containers/{}/archive", ArchiveOperations::read)
        .add("GET", "/containers/{}/archive", ArchiveOperations::read)
        .add("PUT", "/containers/{}/archive", ArchiveOperations::write)
        .add(
            "GET",
            "/containers/{}/export",
            call -> call.ask(daemon -> archive(daemon.archivesOf(call.argument()).export())))
        .add("POST", "/commit", ArchiveOperations::commit)
        .add("GET", "/images/get", call -> save(call, call.parameters("names")))
        .add("GET", "/images/{}/get", call -> save(call, List.of(call.argument())))
        .add("POST", "/images/load", ArchiveOperations::load);
  }

  private static HttpResponse archive(String content) {
    return HttpResponse.of(200, "application/x-tar", FileContent.bytes(content));
  }

  private static String path(EngineCall call) {
    if (call.parameter("path").isEmpty()) {
      throw new ApiException(400, "bad parameter: path cannot be empty");
    }
    return call.parameter("path");
  }

  private static CompletableFuture<HttpResponse> read(EngineCall call) {
    String path = path(call);
    return call.ask(daemon -> {
      ContainerArchives container = daemon.archivesOf(call.argument());
      HttpResponse response =
          call.request().method().equals("HEAD")
              ? Responses.done()
              : archive(Tar.write(container.read(path)));
      return response.with(
          Map.of("X-Docker-Container-Path-Stat", header(path, container.stat(path))));
    });
  }

  private static String header(String path, ContainerArchives.PathStat stat) {
    Optional<String> link =
        FileContent.linkTarget(stat.content())
            .map(target -> FileTrees.resolve(FileTrees.parent(path), target));
    long fileMode = link.isPresent() ? LINK_MODE : Tar.mode(stat.content());
    var json =
        new JsonObject()
            .put("name", stat.name())
            .put(
                "size",
                stat.isDirectory() ? DIRECTORY_BYTES : FileContent.sizeBytes(stat.content()))
            .put("mode", stat.isDirectory() ? DIRECTORY_MODE : fileMode)
            .put("mtime", Rfc3339.text(0))
            .put("linkTarget", link.orElse(""));
    return Base64.getEncoder()
        .encodeToString(Json.compact(json.build()).getBytes(StandardCharsets.UTF_8));
  }

  private static CompletableFuture<HttpResponse> write(EngineCall call) {
    String path = path(call);
    SortedMap<String, String> files = ArchiveUploads.files(call.request());
    return call.ask(daemon -> {
      daemon.archivesOf(call.argument()).write(path, files);
      return Responses.done();
    });
  }

  private static CompletableFuture<HttpResponse> commit(EngineCall call) {
    ImageConfig overrides =
        ImageDocuments.readConfig(call.request().body().isBlank() ? Map.of() : call.body())
            .withAuthor(call.parameter("author"));
    return call.ask(daemon ->
            daemon
                .archivesOf(call.parameter("container"))
                .commit(
                    call.withTag(call.parameter("repo")),
                    overrides,
                    call.parameters("changes"),
                    call.parameter("comment")))
        .thenApply(id -> HttpResponse.json(201, Json.compact(Map.of("Id", id))));
  }

  private static CompletableFuture<HttpResponse> save(EngineCall call, List<String> names) {
    return call.ask(daemon -> archive(daemon.imageArchives().save(names)));
  }

  private static CompletableFuture<HttpResponse> load(EngineCall call) {
    SortedMap<String, String> files = ArchiveUploads.files(call.request());
    return call.ask(daemon ->
        ProgressStream.of(
            call,
            stream -> {
              daemon.imageArchives().load(files, stream);
              return CompletableFuture.completedFuture(null);
            }));
  }

  /** Handles {@code POST /images/create} with {@code fromSrc}. */
  static CompletableFuture<HttpResponse> importFiles(EngineCall call) {
    if (!call.parameter("fromSrc").equals("-")) {
      throw ContainerErrors.unsimulated(
          "download an archive", "send it as the body, with fromSrc=-");
    }
    SortedMap<String, String> files = ArchiveUploads.files(call.request());
    return call.ask(daemon ->
            daemon
                .imageArchives()
                .importFiles(
                    files,
                    call.withTag(call.parameter("repo")),
                    call.parameters("changes"),
                    call.parameter("message")))
        .thenApply(id -> Responses.ok(Map.of("status", id)));
  }
}
