package dev.swarmsim.server.api;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.dockerd.LogFilter;
import dev.swarmsim.simulator.engine.dockerd.TaskBackend;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Logs of containers, tasks and services. A service's lines are fetched from every reachable node
 * whose Engine runs.
 */
final class LogOperations {
  private static final int BAD_REQUEST = 400;
  private static final int SERVER_ERROR = 500;

  private LogOperations() {}

  static void addTo(Routes routes) {
    routes
        .add("GET", "/containers/{}/logs", LogOperations::ofContainer)
        .add("GET", "/services/{}/logs", LogOperations::ofService)
        .add("GET", "/tasks/{}/logs", LogOperations::ofTask);
  }

  private static CompletableFuture<HttpResponse> ofContainer(EngineCall call) {
    requireStream(call, BAD_REQUEST);
    return call.ask(daemon -> {
      Container container = daemon.containers().findLogged(call.argument());
      return LogStream.of(call, container, daemon.containers().image(container));
    });
  }

  private static CompletableFuture<HttpResponse> ofService(EngineCall call) {
    requireStream(call, SERVER_ERROR);
    return call.await(daemon -> daemon.services().find(call.argument()))
        .thenApply(service ->
            stream(
                call,
                service.getSpec().getTask(),
                task -> task.getServiceId().equals(service.getId())));
  }

  private static CompletableFuture<HttpResponse> ofTask(EngineCall call) {
    requireStream(call, SERVER_ERROR);
    return call.await(daemon -> daemon.tasks().find(call.argument()))
        .thenApply(
            task -> stream(call, task.getSpec(), other -> other.getId().equals(task.getId())));
  }

  private static void requireStream(EngineCall call, int status) {
    if (!call.request().flag("stdout") && !call.request().flag("stderr")) {
      throw new ApiException(status, "Bad parameters: you must choose at least one stream");
    }
  }

  private static HttpResponse stream(EngineCall call, TaskSpec spec, Predicate<Task> selected) {
    LogFilter.requireSwarmTail(call.request().parameter("tail").orElse(""));
    return LogStream.of(
        call, spec.getContainer().getTty(), stage -> sources(call, stage, selected));
  }

  /** Returns the containers of matching tasks whose logs the manager can reach. */
  private static List<LogStream.Source> sources(
      EngineCall call, WorldStage stage, Predicate<Task> selected) {
    Optional<Engine> manager = stage.engine(call.node().node());
    var sources = new TreeMap<Task, LogStream.Source>(TaskBackend.LOG_ORDER);
    for (String node : stage.names()) {
      for (Container container :
          stage.engine(node).map(Engine::containers).orElse(List.of()).reversed()) {
        Task task = container.task();
        if (!container.isOwn()
            && selected.test(task)
            && manager.filter(engine -> !engine.taskLogs(task).isEmpty()).isPresent()) {
          sources.put(task, new LogStream.Source(node, container.id(), details(task)));
        }
      }
    }
    return List.copyOf(sources.values());
  }

  private static String details(Task task) {
    return "com.docker.swarm.node.id=%s,com.docker.swarm.service.id=%s,com.docker.swarm.task.id=%s"
        .formatted(task.getNodeId(), task.getServiceId(), task.getId());
  }
}
