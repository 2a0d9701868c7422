package dev.swarmsim.server.cases;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.swarmsim.server.api.EngineApi;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.http.HttpServer;
import dev.swarmsim.server.http.Limits;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.run.WorldStage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Runs the real docker command against the Engine API of a lab.
 *
 * <p>The test's thread handles the requests one by one, and virtual time passes only while a
 * response is pending. The speed of the docker process therefore has no effect on the world.
 */
final class HttpDocker implements AutoCloseable {
  private static final long TIMEOUT_SECONDS = 120;

  /** Virtual time in which the progress stream of a pull ends. */
  private static final long PULL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final HttpServer server = new HttpServer(Limits.DEFAULT);
  private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
  private final Map<String, Integer> ports = new HashMap<>();
  private final WorldStage stage;
  private final Path directory;

  /** Serves every node on a free loopback port; docker's own files go into the directory. */
  HttpDocker(WorldStage stage, Path directory) throws IOException {
    this.stage = stage;
    this.directory = directory;
    var world = new LiveWorld(stage, 0, true, new ThreadedHost());
    world.stopAtViolation();
    for (String node : stage.names()) {
      HttpHandler api = EngineApi.of(world, node);
      HttpHandler queued =
          request -> CompletableFuture.supplyAsync(() -> handle(api, request), tasks::add);
      ports.put(
          node,
          server
              .open(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), queued)
              .address()
              .getPort());
    }
  }

  private HttpResponse handle(HttpHandler api, HttpRequest request) {
    CompletableFuture<HttpResponse> pending = api.handle(request);
    long deadline = stage.nowNanos() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    while (!pending.isDone() && stage.nextNanos() <= deadline) {
      stage.runTo(stage.nextNanos());
    }
    HttpResponse response = pending.getNow(HttpResponse.hangUp());
    if (response instanceof HttpResponse.Streamed(var status, var type, var headers, var source)) {
      return new HttpResponse.Streamed(
          status,
          type,
          headers,
          outlet ->
              tasks.add(() -> {
                source.accept(outlet);
                stage.runFor(request.path().endsWith("/images/create") ? PULL_NANOS : 0);
              }));
    }
    return response;
  }

  /** Runs a command to its end. */
  WorldStage.Printed run(String node, List<String> args, String stdin)
      throws IOException, InterruptedException {
    var line = new ArrayList<>(List.of("docker", "-H", "tcp://127.0.0.1:" + ports.get(node)));
    line.addAll(args);
    Path out = directory.resolve("stdout");
    Path err = directory.resolve("stderr");
    var builder =
        new ProcessBuilder(line)
            .directory(Lab.FILES.toFile())
            .redirectInput(Files.writeString(directory.resolve("stdin"), stdin).toFile())
            .redirectOutput(out.toFile())
            .redirectError(err.toFile());
    Map<String, String> environment = builder.environment();
    environment.clear();
    environment.put("DOCKER_CONFIG", directory.toString());
    // The version of the recordings, which the in-process command follows.
    environment.put("DOCKER_API_VERSION", "1.41");
    // The environment of the in-process command.
    environment.putAll(Map.of("HOME", "/root", "USER", "root", "TZ", "UTC"));
    // Saves CPU time in a process that ends within milliseconds.
    environment.putAll(Map.of("GOGC", "off", "GOMAXPROCS", "1"));
    Process process = builder.start();
    try {
      CompletableFuture<Integer> exit =
          process.onExit().thenApplyAsync(Process::exitValue, tasks::add);
      while (!exit.isDone()) {
        Runnable task = tasks.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        assertNotNull(task, () -> line + " did not end");
        task.run();
      }
      return new WorldStage.Printed(exit.join(), Files.readString(out), Files.readString(err));
    } finally {
      process.destroyForcibly();
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
