package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.engine.ContainerRefusals;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineExecs;
import dev.swarmsim.simulator.engine.Exec;
import dev.swarmsim.simulator.engine.ExecPlan;
import dev.swarmsim.simulator.engine.ExecReader;
import dev.swarmsim.simulator.json.Json;
import dev.swarmsim.simulator.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Creates, starts, inspects and resizes exec instances. */
final class ExecOperations {
  private static final int BAD_REQUEST = 400;
  private static final int CREATED = 201;

  private ExecOperations() {}

  static void addTo(Routes routes) {
    routes
        .add("POST", "/containers/{}/exec", ExecOperations::create)
        .add("POST", "/exec/{}/start", ExecOperations::start)
        .add("GET", "/exec/{}/json", ExecOperations::inspect)
        .add("POST", "/exec/{}/resize", ExecOperations::resize);
  }

  private static Map<?, ?> body(EngineCall call) {
    if (call.body() instanceof Map<?, ?> body) {
      return body;
    }
    throw new ApiException(BAD_REQUEST, "invalid JSON: expected an object");
  }

  private static boolean flag(Map<?, ?> body, String name) {
    return Boolean.TRUE.equals(body.get(name));
  }

  private static List<String> words(Object value) {
    return switch (value) {
      case List<?> list -> list.stream().map(item -> Objects.toString(item, "")).toList();
      case String word -> List.of(word);
      case null, default -> List.of();
    };
  }

  private static CompletableFuture<HttpResponse> create(EngineCall call) {
    Map<?, ?> body = body(call);
    List<String> command = words(body.get("Cmd"));
    if (command.isEmpty()) {
      throw new ApiException(BAD_REQUEST, "No exec command specified");
    }
    var plan =
        new ExecPlan(
            command,
            words(body.get("Env")),
            flag(body, "Tty"),
            flag(body, "AttachStdin"),
            flag(body, "AttachStdout"),
            flag(body, "AttachStderr"),
            body.get("User") instanceof String user ? user : "",
            flag(body, "Privileged"));
    return call.node()
        .await(engine -> engine.execs().create(call.argument(), plan))
        .thenApply(id -> HttpResponse.json(CREATED, Json.compact(Map.of("Id", id))));
  }

  private static CompletableFuture<HttpResponse> start(EngineCall call) {
    boolean detached = !call.request().body().isBlank() && flag(body(call), "Detach");
    if (detached) {
      return call.node()
          .await(engine -> engine.execs().start(call.argument(), ExecReader.DISCARD))
          .thenApply(begun -> Responses.done());
    }
    return call.node()
        .ask(
            engine -> {
              Exec exec = engine.execs().find(call.argument());
              if (exec.pid() > 0) {
                throw ContainerRefusals.execBegun(exec.id(), exec.exitCode().isPresent());
              }
              return attached(call, exec);
            });
  }

  /** Streams the output, over a hijacked connection if the client requests one. */
  private static HttpResponse attached(EngineCall call, Exec exec) {
    return LogStream.hijacked(
        call,
        exec.plan().terminal(),
        outlet ->
            Responses.ignore(call.node().await(engine -> begin(engine.execs(), exec, outlet))));
  }

  private static CompletableFuture<Void> begin(
      EngineExecs execs, Exec exec, HttpResponse.BodyWriter outlet) {
    ExecPlan plan = exec.plan();
    var reader = new StreamReader(outlet, plan.terminal(), plan.output(), plan.errors());
    return execs
        .start(exec.id(), reader)
        .whenComplete(
            (begun, failure) -> {
              if (failure != null) {
                outlet.end();
              } else if (plan.input()) {
                // The process can receive input only after it has started.
                listen(execs, exec.id(), outlet, reader);
              }
            });
  }

  private static void listen(
      EngineExecs execs, String id, HttpResponse.BodyWriter outlet, ExecReader reader) {
    outlet.onClose(() -> execs.endInput(id));
    outlet.onInput(
        new TypedInput(outlet, reader, text -> execs.type(id, text), () -> execs.endInput(id)));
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
        .ask(
            engine -> {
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
                      .put(
                          "ExitCode",
                          exec.exitCode().isPresent() ? exec.exitCode().getAsInt() : null)
                      .put("ProcessConfig", process.build())
                      .put("OpenStdin", plan.input())
                      .put("OpenStderr", plan.errors())
                      .put("OpenStdout", plan.output())
                      .put("CanRemove", false)
                      .put("ContainerID", exec.container())
                      .put("DetachKeys", "")
                      .put("Pid", exec.pid())
                      .build());
            });
  }

  /** Only validates the request: the terminal size has no effect in a simulation. */
  private static CompletableFuture<HttpResponse> resize(EngineCall call) {
    for (String side : new String[] {"h", "w"}) {
      String size = call.request().parameter(side).orElse("");
      if (!size.matches("\\d{1,5}")) {
        throw new ApiException(
            BAD_REQUEST, "strconv.Atoi: parsing \"%s\": invalid syntax".formatted(size));
      }
    }
    return call.node()
        .ask(
            engine -> {
              var unused = engine.execs().find(call.argument());
              return Responses.done();
            });
  }
}
