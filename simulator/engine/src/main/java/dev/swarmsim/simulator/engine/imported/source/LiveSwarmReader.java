package dev.swarmsim.simulator.engine.imported.source;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.engine.imported.JsonTree;
import dev.swarmsim.simulator.engine.imported.SwarmCapture;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.engine.json.Rfc3339;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Reads a swarm from one of its managers. */
public final class LiveSwarmReader {
  private static final int MAX_ATTEMPTS = 3;
  private static final int MAX_MESSAGE_LENGTH = 300;

  private final EngineQueries engine;
  private final Optional<String> apiVersion;
  private String prefix = "";

  /** Creates a reader that uses the given API version; without one, the Engine's newest. */
  public LiveSwarmReader(EngineQueries engine, Optional<String> apiVersion) {
    this.apiVersion = apiVersion;
    this.engine = engine;
  }

  /**
   * Returns the swarm; or, without a leader, what {@link LeaderlessManager} finds.
   *
   * @param earlier supplies an earlier import, which is used only without a leader
   * @throws ImportException if the Engine is not a usable manager
   */
  public SwarmCapture read(Supplier<Optional<SwarmFile>> earlier) throws IOException {
    String version = apiVersion.isPresent() ? apiVersion.get() : get("/version").text("ApiVersion");
    if (!version.matches("\\d+\\.\\d+")) {
      throw notDocker("/version");
    }
    prefix = "/v" + version;
    JsonTree info = get("/info");
    LeaderlessManager.requireManager(info);
    long nowNanos = time(info);
    if (!LeaderlessManager.meansNoLeader(info.text("Swarm", "Error"))) {
      try {
        return objects(info).capture(nowNanos);
      } catch (ImportException failed) {
        if (!LeaderlessManager.meansNoLeader(failed.getMessage())) {
          throw failed;
        }
      }
    }
    var manager = new LeaderlessManager(info, nowNanos);
    Optional<SwarmFile> known = earlier.get();
    return known.isPresent() ? manager.over(known.get()) : manager.alone(list("/containers/json"));
  }

  private static long time(JsonTree info) {
    try {
      return Rfc3339.nanos(info.text("SystemTime"));
    } catch (JsonException invalid) {
      throw notDocker("/info");
    }
  }

  /**
   * Skips {@code GET /swarm}, which returns the join tokens; {@code /info} has the same settings.
   */
  private SwarmCollector objects(JsonTree info) throws IOException {
    var collector = new SwarmCollector();
    collector.add(info);
    List<JsonTree> services = list("/services");
    // The API has no snapshot reads, so repeat if a service changed while the tasks were read.
    for (int attempt = 1; ; attempt++) {
      List<JsonTree> tasks = list("/tasks");
      List<JsonTree> after = list("/services");
      boolean stable = Set.copyOf(services).equals(Set.copyOf(after));
      services = after;
      if (stable || attempt == MAX_ATTEMPTS) {
        if (!stable) {
          collector.note(
              "warning: services kept changing during the import, so their tasks may be slightly"
                  + " older");
        }
        tasks.forEach(collector::add);
        break;
      }
    }
    services.forEach(collector::add);
    list("/nodes").forEach(collector::add);
    for (String path : List.of("/networks", "/secrets", "/configs")) {
      EngineQueries.Result result = engine.get(prefix + path);
      // Socket proxies deny these by default, and old Engines lack them.
      if (result.status() == 403 || result.status() == 404) {
        collector.note(
            "left out: %s that no service uses, because GET %s returned %s"
                .formatted(path.substring(1), path, result.status()));
      } else {
        parsed(path, result).items().forEach(collector::add);
      }
    }
    // The list lacks the swarm's copies of "host" and "bridge", which services refer to.
    for (String id : collector.unknownNetworks()) {
      EngineQueries.Result result = engine.get(prefix + "/networks/" + id);
      if (result.status() == 200) {
        collector.add(parsed("/networks/" + id, result));
      }
    }
    return collector;
  }

  private List<JsonTree> list(String path) throws IOException {
    JsonTree json = get(path);
    if (json.has() && !(json.value() instanceof List<?>)) {
      throw notDocker(path);
    }
    return json.items();
  }

  private JsonTree get(String path) throws IOException {
    return parsed(path, engine.get(prefix + path));
  }

  private static JsonTree parsed(String path, EngineQueries.Result result) {
    Optional<JsonTree> json;
    try {
      json = Optional.of(new JsonTree(Json.parseWhole(result.body())));
    } catch (JsonException invalid) {
      json = Optional.empty();
    }
    if (result.status() == 200) {
      return json.orElseThrow(() -> notDocker(path));
    }
    String message =
        json.map(body -> body.text("message"))
            .orElse(result.body())
            .replaceAll("\\s+", " ")
            .strip();
    String advice =
        result.status() == 401 || result.status() == 403
            ? "; import needs the right to read /version, /info, /nodes, /services and /tasks"
            : message.contains("HTTPS server") ? "; add --tlsverify" : "";
    throw new ImportException(
        "GET %s returned %s (%s)%s"
            .formatted(
                path,
                result.status(),
                message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH)),
                advice));
  }

  private static ImportException notDocker(String path) {
    return new ImportException(
        "the response to GET " + path + " is incomplete, or not from a Docker Engine");
  }
}
