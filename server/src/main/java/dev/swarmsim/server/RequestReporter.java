package dev.swarmsim.server;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.report.ReportRecorder;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds client requests to the report of a session: the commands of {@code swarmsim docker} and
 * {@code kubectl}, all writes, and the reads that failed or got no response. Request bodies are
 * omitted, because they may contain secrets.
 */
public final class RequestReporter implements Journal {
  private static final int FIRST_ERROR = 400;
  private static final String VERSION = "^/v[0-9]+\\.[0-9]+(?=/)";

  /** Id of an object or container; group 1 is the prefix that docker prints. */
  private static final Pattern ID =
      Pattern.compile("(?<=/)([0-9a-z]{12})([0-9a-z]{13}|[0-9a-f]{52})(?=/|$)");

  private final ReportRecorder recorder;
  private final Map<Long, Pending> open = new TreeMap<>();
  private final Map<Long, TypedCommand> running = new TreeMap<>();
  private long calls;

  /**
   * Request that has no response yet.
   *
   * @param reads whether it is read-only
   * @param hidesError whether its error may quote a secret
   */
  private record Pending(ReportRecorder.Request request, boolean reads, boolean hidesError) {}

  public RequestReporter(ReportRecorder recorder) {
    this.recorder = recorder;
  }

  /** Reports the requests that are still pending at the end of the session. */
  public void end() {
    open.values().forEach(pending -> recorder.unanswered(pending.request()));
    open.clear();
  }

  @Override
  public String about() {
    return "replaying for a report";
  }

  @Override
  public long called(WorldStage stage, String endpoint, HttpRequest request) {
    calls++;
    TypedCommand.of(stage, endpoint, request).ifPresent(this::started);
    Optional<String> node = EndpointName.node(endpoint);
    if (node.isPresent()) {
      long now = stage.nowNanos();
      String line = line(endpoint, request);
      boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
      var pending = new ReportRecorder.Request(now, node.get(), line);
      boolean api = EndpointName.isApi(endpoint);
      open.put(calls, new Pending(pending, reads, api && SecretErrors.isAboutSecret(request)));
      if (!reads) {
        recorder.diagram().logged(new RunLogLine(now, RunLogLine.Kind.COMMAND, node.get(), line));
      }
    }
    return calls;
  }

  private void started(TypedCommand command) {
    running.put(calls, command);
    recorder
        .diagram()
        .logged(
            new RunLogLine(
                command.startNanos(), RunLogLine.Kind.COMMAND, command.node(), command.whole()));
  }

  /** Formats method and path, plus the published port and the name of a new object, if any. */
  private static String line(String endpoint, HttpRequest request) {
    if (EndpointName.isApi(endpoint)) {
      String name = request.method().equals("POST") ? objectName(request.body()) : "";
      String created = request.path().contains("/" + name + "/eviction") ? "" : name;
      String dryRun = request.parameter("dryRun").isPresent() ? " (dry run)" : "";
      return "%s %s %s".formatted(request.method(), request.path(), created).strip() + dryRun;
    }
    String place = EndpointName.port(endpoint).map(port -> ":" + port).orElse("");
    String path = request.path().replaceFirst(VERSION, "");
    Optional<String> specified = nameIn(request.body());
    if (specified.isPresent() && ID.matcher(path).find()) {
      // The object exists: show its name, which the API accepts in place of the id.
      path = ID.matcher(path).replaceFirst(Matcher.quoteReplacement(specified.get()));
      return "%s %s%s".formatted(request.method(), place, path);
    }
    String name = request.parameter("name").or(() -> specified).orElse("");
    path = ID.matcher(path).replaceAll("$1");
    return "%s %s%s %s".formatted(request.method(), place, path, name).strip();
  }

  /** Returns the name of an object of Kubernetes in JSON; empty for any other body. */
  private static String objectName(String body) {
    try {
      return body.startsWith("{")
              && Json.parse(body) instanceof Map<?, ?> fields
              && fields.get("metadata") instanceof Map<?, ?> metadata
              && metadata.get("name") instanceof String name
          ? name
          : "";
    } catch (JsonException malformed) {
      return "";
    }
  }

  private static Optional<String> nameIn(String body) {
    if (!body.startsWith("{")) {
      return Optional.empty();
    }
    try {
      return Json.parse(body) instanceof Map<?, ?> fields
              && fields.get("Name") instanceof String it
              && !it.isEmpty()
          ? Optional.of(it)
          : Optional.empty();
    } catch (JsonException malformed) {
      return Optional.empty();
    }
  }

  @Override
  public void responded(long number, WorldStage stage, HttpResponse response) {
    TypedCommand command = running.remove(number);
    if (command != null) {
      recorder.diagram().commandEnded(command.ended(stage.nowNanos(), response));
    }
    Pending pending = open.remove(number);
    if (pending == null) {
      return;
    }
    int status = response instanceof HttpResponse.HangUp ? 0 : response.status();
    boolean failed = status == 0 || status >= FIRST_ERROR;
    if (failed || !pending.reads()) {
      String error = failed ? errorMessage(response) : "";
      String shown = pending.hidesError() ? SecretErrors.shown(error) : error;
      ReportRecorder.Request request = pending.request();
      recorder.responded(request, stage.nowNanos(), status, shown);
      if (!pending.reads()) {
        // The picture shows a write as the operator's command, which waits until it has ended.
        String[] words = request.line().split(" ", 2);
        recorder
            .diagram()
            .commandEnded(
                new CommandEnd(
                    request.timeNanos(),
                    stage.nowNanos(),
                    request.node(),
                    words[0],
                    words[1],
                    failed ? 1 : 0,
                    shown));
      }
    }
  }

  /** Returns the error message of a response. */
  private static String errorMessage(HttpResponse response) {
    if (!(response instanceof HttpResponse.Complete whole)) {
      return "";
    }
    try {
      return Json.parse(whole.body()) instanceof Map<?, ?> fields
              && fields.get("message") instanceof String message
          ? message
          : whole.body();
    } catch (JsonException text) {
      return whole.body();
    }
  }
}
