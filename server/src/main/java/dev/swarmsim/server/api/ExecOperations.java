package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerErrors;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.EngineExecs;
import dev.swarmsim.simulator.engine.Exec;
import dev.swarmsim.simulator.engine.ExecOptions;
import dev.swarmsim.simulator.engine.ExecPlan;
import dev.swarmsim.simulator.engine.ExecReader;
import dev.swarmsim.simulator.engine.json.ContainerJson;
import dev.swarmsim.simulator.engine.json.ExecJson;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Creates, starts, inspects and resizes exec instances. */
final class ExecOperations {
  private static final int BAD_REQUEST = 400;
  private static final int CREATED = 201;
  private static final int SERVER_ERROR = 500;
  private static final String DETACHED =
      "exec attach failed: error on attach stdin: read escape sequence";

  private ExecOperations() {}

  static void addTo(Routes routes) {
    routes
        .add("POST", "/containers/{}/exec", ExecOperations::create)
        .add("POST", "/exec/{}/start", ExecOperations::start)
        .add("GET", "/exec/{}/json", ExecOperations::inspect)
        .add("POST", "/exec/{}/resize", ExecOperations::resize);
  }

  private static CompletableFuture<HttpResponse> create(EngineCall call) {
    JsonView body = ExecJson.create(call.body());
    if (body.texts("Cmd").isEmpty()) {
      throw new ApiException(BAD_REQUEST, "No exec command specified");
    }
    var plan =
        new ExecPlan(
            body.texts("Cmd"),
            body.texts("Env"),
            body.flag("Tty"),
            body.flag("AttachStdin"),
            body.flag("AttachStdout"),
            body.flag("AttachStderr"),
            body.text("User"),
            body.flag("Privileged"));
    String keys =
        DetachKeys.parse(body.text("DetachKeys"))
            .orElseThrow(() ->
                new ApiException(
                    SERVER_ERROR,
                    "Invalid escape keys (%s) provided".formatted(body.text("DetachKeys"))));
    var options = new ExecOptions(body.text("WorkingDir"), keys);
    return call.node()
        .await(engine -> engine.execs().create(call.argument(), plan, options))
        .thenApply(id -> HttpResponse.json(CREATED, Json.compact(Map.of("Id", id))));
  }

  private static CompletableFuture<HttpResponse> start(EngineCall call) {
    JsonView body = ExecJson.start(call.request().body().isBlank() ? Map.of() : call.body());
    if (body.flag("Detach")) {
      return call.node()
          .await(engine ->
              detached(engine.execs(), call.argument())
                  .thenRun(() -> endPipedInput(engine.execs(), call.argument())))
          .thenApply(_ -> Responses.done());
    }
    // As in Docker, this request decides on the framing, not the one that created the exec.
    boolean raw = body.flag("Tty");
    return call.node()
        .ask(engine -> {
          Exec exec = engine.execs().find(call.argument());
          requireRunning(engine.lifecycle().find(exec.container()));
          return LogStream.hijacked(
              call,
              raw,
              outlet ->
                  Responses.ignore(
                      call.node().await(now -> begin(now.execs(), exec, outlet, raw))));
        });
  }

  private static void requireRunning(Container container) {
    if (container.state() == Container.State.PAUSED) {
      throw ContainerErrors.entersPaused(container.id());
    } else if (container.state() == Container.State.RESTARTING) {
      throw ContainerErrors.entersRestarting(container);
    } else if (!container.state().alive()) {
      throw new ApiException(
          SERVER_ERROR,
          "Container %s is not running: %s"
              .formatted(
                  container.id(), ContainerJson.status(container, container.endedAtNanos())));
    }
  }

  /** Starts an exec without a client; fails if its process cannot start. */
  private static CompletableFuture<Void> detached(EngineExecs execs, String id) {
    var started = new CompletableFuture<Void>();
    return execs
        .start(
            id,
            new ExecReader() {
              @Override
              public void printed(String text, boolean error) {}

              @Override
              public void notStarted(EngineException error, int exitCode) {
                started.completeExceptionally(error);
              }

              @Override
              public void ended(int exitCode) {}
            })
        .thenCompose(_ -> {
          started.complete(null);
          return started;
        });
  }

  private static CompletableFuture<Void> begin(
      EngineExecs execs, Exec exec, HttpResponse.BodyWriter outlet, boolean raw) {
    ExecPlan plan = exec.plan();
    // Without frames, dockerd has no stream for errors.
    var reader = new StreamReader(outlet, raw, plan.output(), plan.errors() && !raw);
    return execs
        .start(exec.id(), reader)
        .whenComplete((_, failure) -> {
          if (failure == null) {
            listen(execs, exec, outlet, reader);
          } else if ((failure instanceof CompletionException ? failure.getCause() : failure)
              instanceof EngineException error) {
            reader.fail(error.getMessage());
          } else {
            outlet.end();
          }
        });
  }

  /** Forwards input to a process that has started. The end of the input does not close a TTY. */
  private static void listen(
      EngineExecs execs, Exec exec, HttpResponse.BodyWriter outlet, StreamReader reader) {
    ExecPlan plan = exec.plan();
    if (!plan.input()) {
      if (!plan.output() && !plan.errors()) {
        outlet.end();
      }
      return;
    }
    String id = exec.id();
    Runnable end = plan.terminal() ? outlet::end : () -> execs.endInput(id);
    if (!plan.terminal()) {
      outlet.onClose(end);
    }
    outlet.onInput(
        new TypedInput(
            outlet,
            reader,
            text -> execs.type(id, text),
            end,
            Optional.of(new DetachKeys(execs.options(id).detachKeys(), () -> reader.fail(DETACHED)))
                .filter(_ -> plan.terminal())));
  }

  /** Returns the user of the exec, which defaults to the container's user. */
  private static String user(Engine engine, Exec exec) {
    return exec.plan().user().isEmpty()
        ? engine.containers().stream()
            .filter(container -> container.id().equals(exec.container()))
            .map(container -> container.task().getSpec().getContainer().getUser())
            .findFirst()
            .orElse("")
        : exec.plan().user();
  }

  private static CompletableFuture<HttpResponse> inspect(EngineCall call) {
    return call.node()
        .ask(engine -> {
          Exec exec = engine.execs().find(call.argument());
          ExecPlan plan = exec.plan();
          var process =
              new JsonObject()
                  .put("tty", plan.terminal())
                  .put("entrypoint", plan.command().getFirst())
                  .put("arguments", plan.command().subList(1, plan.command().size()))
                  .put("privileged", plan.privileged())
                  .putIfAny("user", user(engine, exec));
          return Responses.ok(
              new JsonObject()
                  .put("ID", exec.id())
                  .put("Running", exec.running())
                  .put("ExitCode", exec.exitCode().isPresent() ? exec.exitCode().getAsInt() : null)
                  .put("ProcessConfig", process.build())
                  .put("OpenStdin", plan.input())
                  .put("OpenStderr", plan.errors())
                  .put("OpenStdout", plan.output())
                  .put("CanRemove", false)
                  .put("ContainerID", exec.container())
                  .put(
                      "DetachKeys",
                      Base64.getEncoder()
                          .encodeToString(
                              engine
                                  .execs()
                                  .options(exec.id())
                                  .detachKeys()
                                  .getBytes(StandardCharsets.UTF_8)))
                  .put("Pid", exec.pid())
                  .build());
        });
  }

  /** Only validates the request: the terminal size has no effect in a simulation. */
  private static CompletableFuture<HttpResponse> resize(EngineCall call) {
    ContainerViewOperations.requireSize(call);
    return call.node()
        .ask(engine -> {
          requireRunning(engine.lifecycle().find(engine.execs().find(call.argument()).container()));
          return Responses.done();
        });
  }

  /** A detached exec has no client that could send input. A TTY stays open all the same. */
  private static void endPipedInput(EngineExecs execs, String id) {
    if (!execs.find(id).plan().terminal()) {
      execs.endInput(id);
    }
  }
}
