package dev.swarmsim.server.journal;

import dev.swarmsim.kubernetes.schema.ProtobufDecoder;
import dev.swarmsim.server.EndpointName;
import dev.swarmsim.server.api.ArchiveUploads;
import dev.swarmsim.server.control.SimulationControlApi;
import dev.swarmsim.server.control.TerminalRoutes;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.kube.KubectlRequest;
import dev.swarmsim.server.observed.ClientCommand;
import dev.swarmsim.server.observed.RecordingSecrets;
import dev.swarmsim.server.observed.Replacements;
import dev.swarmsim.server.observed.YamlValues;
import dev.swarmsim.server.saved.SecretFreeScenario;
import dev.swarmsim.server.session.RegistryCredentials;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.EmbeddedSwarm;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Hides the secrets in the header and the requests of a session, before they are written. */
final class JournalSecrets {
  private static final String TYPE = "content-type";

  /** The paths of the secrets of Docker and Kubernetes. */
  private static final Pattern SECRET =
      Pattern.compile("(/v[0-9.]+|/api/v1/namespaces/[^/]+)?/secrets(/.*)?");

  private final RecordingSecrets secrets = new RecordingSecrets();
  private volatile boolean changed;

  RecordingSecrets found() {
    return secrets;
  }

  /** Returns whether the journal differs from the input of its session. */
  boolean hasHidden() {
    return changed || !secrets.all().placeholders().isEmpty();
  }

  SessionHeader hide(SessionHeader header) {
    String text = header.scenario();
    if (text.contains("\n" + EmbeddedSwarm.KEY + ": ")) {
      ScenarioSpec scenario = parse(header);
      ScenarioSpec hidden = SecretFreeScenario.withoutImportedValues(scenario);
      if (!hidden.equals(scenario)) {
        changed = true;
        text = ScenarioWriter.write(hidden);
      }
    }
    return new SessionHeader(
        header.seed(),
        header.beginsNanos(),
        header.speed(),
        header.steps(),
        header.build(),
        scenario(text),
        header.kubernetes());
  }

  /** Returns the scenario of a session that this process has served. */
  static ScenarioSpec parse(SessionHeader header) {
    try {
      return ScenarioRunner.reader().ofChoicesMade().read("session", header.scenario());
    } catch (ScenarioException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  /** Hides the secrets in a scenario, a lesson or a step. */
  String scenario(String yaml) {
    String stated = secrets.scenario(yaml);
    Replacements repeated = secrets.unmistakable();
    return new YamlValues(stated)
        .rewrite((key, value) -> key.matches("name|imported") ? value : repeated.in(value));
  }

  /** Hides the secrets in what a client types into a container. */
  String input(String text) {
    String stated = secrets.script(text);
    return secrets.unmistakable().in(stated);
  }

  HttpRequest hide(String endpoint, HttpRequest sent) {
    HttpRequest request = RegistryCredentials.recordable(sent, secrets::password);
    var query = new TreeMap<>(request.query());
    query.computeIfPresent(
        "buildargs", (_, all) -> all.stream().map(this::buildArguments).toList());
    query.computeIfPresent("command", (_, all) -> all.stream().map(this::input).toList());
    var headers = new TreeMap<>(request.headers());

    String body = request.body();
    Optional<String> json = protobufAsJson(request);
    if (json.isPresent()) {
      String hidden = object(request.path(), json.get());
      if (!hidden.equals(json.get())) {
        headers.put(TYPE, "application/json");
        body = hidden;
      }
    } else if (!body.isEmpty()) {
      body = endpoint.equals(EndpointName.CONTROL) ? typed(request) : ofClient(request);
    }
    return new HttpRequest(request.method(), request.path(), query, headers, body);
  }

  private String buildArguments(String json) {
    return secrets.text("{\"environment\":" + json + "}").replaceAll("^\\{\"environment\":|}$", "");
  }

  private static Optional<String> protobufAsJson(HttpRequest request) {
    if (!request.header(TYPE).orElse("").contains("kubernetes.protobuf")) {
      return Optional.empty();
    }
    try {
      byte[] bytes = request.body().getBytes(StandardCharsets.ISO_8859_1);
      return Optional.of(ProtobufDecoder.decode(bytes, Json::parseWhole).toString());
    } catch (IllegalArgumentException | JsonException malformed) {
      return Optional.empty();
    }
  }

  private String ofClient(HttpRequest request) {
    // Source code is full of what looks like a password. That is not replaced in other requests.
    var inArchive = new RecordingSecrets();
    Replacements known = secrets.unmistakable();
    Optional<String> archive =
        ArchiveUploads.withTexts(request, text -> inArchive.text(known.in(text)));
    if (archive.isEmpty()) {
      return object(request.path(), request.body());
    }
    changed |= !archive.get().equals(request.body());
    return archive.get();
  }

  private String object(String path, String body) {
    String stated =
        SECRET.matcher(path).matches() ? secrets.secretObject(body) : secrets.text(body);
    return secrets.unmistakable().in(stated);
  }

  private String typed(HttpRequest request) {
    String body = request.body();
    if (request.path().equals(TerminalRoutes.PATH)) {
      return input(body);
    } else if (request.path().equals("/kubectl") && body.strip().startsWith("{")) {
      return kubectlWithFiles(request);
    } else if (request.path().matches("/docker|/kubectl")
        || SimulationControlApi.isTool(request.path())) {
      String stated = secrets.command(body, Map.of()).line();
      return secrets.unmistakable().in(stated);
    }
    return secrets.unmistakable().in(scenario(body));
  }

  private String kubectlWithFiles(HttpRequest request) {
    KubectlRequest typed;
    try {
      typed = KubectlRequest.of(request);
    } catch (IllegalArgumentException malformed) {
      return "{}";
    }
    Map<String, String> files = typed.files().orElseThrow().inline();
    ClientCommand hidden = secrets.command(typed.line(), files);
    return secrets
        .unmistakable()
        .in(
            Json.compact(
                new JsonObject().put("line", hidden.line()).put("files", hidden.files()).build()));
  }
}
