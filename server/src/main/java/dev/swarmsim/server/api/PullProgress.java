package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.dockerd.ImagePull;
import dev.swarmsim.simulator.json.Json;
import dev.swarmsim.simulator.json.JsonObject;
import java.nio.charset.StandardCharsets;

/** Streams the progress of a pull as JSON lines. */
final class PullProgress {

  private PullProgress() {}

  static HttpResponse of(ImagePull pull) {
    return new HttpResponse.Streamed(200, "application/json", outlet -> stream(pull, outlet));
  }

  private static void stream(ImagePull pull, HttpResponse.BodyWriter outlet) {
    Responses.ignore(
        pull.follow((id, status) -> writeStatus(outlet, status, id))
            .whenComplete(
                (done, failure) -> {
                  if (failure != null) {
                    error(outlet, String.valueOf(failure.getCause().getMessage()));
                  }
                  outlet.end();
                }));
  }

  private static void writeStatus(HttpResponse.BodyWriter outlet, String status, String id) {
    var json = new JsonObject().put("status", status);
    if (!id.isEmpty()) {
      json.put("progressDetail", java.util.Map.of()).put("id", id);
    }
    write(outlet, json);
  }

  private static void error(HttpResponse.BodyWriter outlet, String message) {
    write(
        outlet,
        new JsonObject()
            .put("errorDetail", java.util.Map.of("message", message))
            .put("error", message));
  }

  private static void write(HttpResponse.BodyWriter outlet, JsonObject json) {
    outlet.write((Json.escaped(json.build()) + "\r\n").getBytes(StandardCharsets.UTF_8));
  }
}
