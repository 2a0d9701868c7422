package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.session.RegistryCredentials;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.engine.ContainerErrors;
import dev.swarmsim.simulator.engine.ImageProgress;
import dev.swarmsim.simulator.engine.RegistryLogin;
import dev.swarmsim.simulator.engine.builder.BuildRequest;
import dev.swarmsim.simulator.engine.builder.ImageBuild;
import java.util.ArrayList;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** {@code /build}, with the classic builder. */
final class BuildOperations {
  private BuildOperations() {}

  static void addTo(Routes routes) {
    routes.add("POST", "/build", BuildOperations::build);
  }

  static String dockerfile(HttpRequest request) {
    return request.parameter("dockerfile").filter(name -> !name.isEmpty()).orElse("Dockerfile");
  }

  private static CompletableFuture<HttpResponse> build(EngineCall call) {
    if (call.parameter("version").equals("2")) {
      throw ContainerErrors.noBuildKit();
    }
    if (!call.parameter("remote").isEmpty()) {
      throw ContainerErrors.unsimulated(
          "download a build context", "download it and build from the directory");
    }
    HttpRequest http = call.request();
    Map<String, RegistryLogin> logins = RegistryCredentials.forBuild(http);
    var request =
        new BuildRequest(
                ArchiveUploads.files(http),
                dockerfile(http),
                call.parameters("t"),
                values(call, "buildargs"),
                values(call, "labels"),
                call.parameter("target"),
                http.flag("nocache"),
                http.flag("pull"),
                server -> logins.getOrDefault(server.authority(), RegistryLogin.NONE))
            .forPlatform(call.parameter("platform"));
    return call.ask(daemon -> daemon.images().build(request))
        .thenApply(build ->
            ProgressStream.of(
                call,
                stream -> {
                  stream.writer().onClose(build::cancel);
                  return http.flag("q") ? quietly(build, stream) : build.run(stream);
                }));
  }

  /** Writes only the id, or after an error everything. */
  private static CompletableFuture<?> quietly(ImageBuild build, ProgressStream stream) {
    var held = new ArrayList<ImageProgress>();
    return build
        .run(held::add)
        .whenComplete((id, failure) -> {
          if (failure == null) {
            stream.accept(new ImageProgress.Text(id + "\n"));
          } else {
            held.forEach(stream);
          }
        });
  }

  /** Parses a parameter that is a JSON object. A null value means unset. */
  private static SortedMap<String, String> values(EngineCall call, String name) {
    var values = new TreeMap<String, String>();
    if (!call.parameter(name).isEmpty()
        && Json.parse(call.parameter(name)) instanceof Map<?, ?> object) {
      object.forEach((key, value) -> {
        if (value != null) {
          values.put(key.toString(), value.toString());
        }
      });
    }
    return values;
  }
}
