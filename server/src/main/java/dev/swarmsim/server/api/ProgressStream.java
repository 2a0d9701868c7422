package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.ImageProgress;
import dev.swarmsim.simulator.engine.builder.BuildException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;

/** Streams the progress of a build, pull, push or load as JSON lines. An error is the last line. */
record ProgressStream(HttpResponse.BodyWriter writer) implements Consumer<ImageProgress> {
  /** Returns a response that runs an operation on the world's thread when its body starts. */
  static HttpResponse of(
      EngineCall call, Function<ProgressStream, CompletableFuture<?>> operation) {
    return new HttpResponse.Streamed(
        200,
        "application/json",
        writer -> {
          var stream = new ProgressStream(writer);
          Responses.ignore(
              call.node()
                  .world()
                  .enterAsync(_ ->
                      CompletableFuture.completedFuture(stream)
                          .thenCompose(operation::apply)
                          .handle((_, failure) -> {
                            if (failure != null) {
                              stream.fail(
                                  failure instanceof CompletionException
                                      ? failure.getCause()
                                      : failure);
                            }
                            writer.end();
                            return null;
                          })));
        });
  }

  @Override
  public void accept(ImageProgress message) {
    var json = new JsonObject();
    write(
        switch (message) {
          case ImageProgress.Text(String text) -> json.put("stream", text);
          case ImageProgress.Status(String id, String status) ->
              id.isEmpty()
                  ? json.put("status", status)
                  : json.put("status", status).put("progressDetail", Map.of()).put("id", id);
          case ImageProgress.Aux(var fields) -> json.put("aux", fields);
        });
  }

  private void fail(Throwable cause) {
    String message = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    write(
        new JsonObject()
            .put(
                "errorDetail",
                new JsonObject()
                    .putIfAny("code", cause instanceof BuildException step ? step.exitCode() : 0)
                    .put("message", message)
                    .build())
            .put("error", message));
  }

  private void write(JsonObject json) {
    writer.write((Json.escaped(json.build()) + "\r\n").getBytes(StandardCharsets.UTF_8));
  }
}
