package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.engine.dockerd.TaskFilter;
import dev.swarmsim.simulator.engine.json.TaskJson;
import java.util.concurrent.CompletableFuture;

/** {@code /tasks}. */
final class TaskOperations {

  private TaskOperations() {}

  static void addTo(Routes routes) {
    routes
        .add("GET", "/tasks", TaskOperations::list)
        .add("GET", "/tasks/{}", TaskOperations::inspect);
  }

  private static CompletableFuture<HttpResponse> inspect(EngineCall call) {
    return call.await(daemon -> daemon.tasks().find(call.argument()))
        .thenApply(task -> Responses.ok(TaskJson.of(task)));
  }

  private static CompletableFuture<HttpResponse> list(EngineCall call) {
    var filter = new TaskFilter(call.filters());
    return call.await(daemon -> daemon.tasks().list(filter))
        .thenApply(all -> call.renderings().list(all, TaskJson::of));
  }
}
