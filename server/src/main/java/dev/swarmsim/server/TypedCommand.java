package dev.swarmsim.server;

import dev.swarmsim.server.control.SimulationControlApi;
import dev.swarmsim.server.control.TerminalRoutes;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.kube.KubectlRequest;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.terminal.ClusterTerminal;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A command of {@code swarmsim docker} or {@code kubectl}, as the report of a session shows it.
 * Variables, standard input and standard output are omitted, because they may contain secrets.
 *
 * @param line the command without the name of its program
 * @param hidesError whether its error may quote a secret
 */
record TypedCommand(long startNanos, String node, String program, String line, boolean hidesError) {
  private static final int OK = 200;

  /** Returns the command that a request runs on a node, if any. */
  static Optional<TypedCommand> of(WorldStage stage, String endpoint, HttpRequest request) {
    if (!endpoint.equals(EndpointName.CONTROL)
        || !request.method().equals("POST")
        || !(request.path().matches("/docker|/kubectl|/shell")
            || SimulationControlApi.isTool(request.path()))) {
      return Optional.empty();
    }
    if (request.path().equals(TerminalRoutes.PATH)) {
      return ofShell(stage, request);
    }
    boolean docker = request.path().equals("/docker");
    String program = request.path().substring(1);
    String typed =
        program.equals("kubectl")
            ? kubectl(request)
            : request.body().strip().replaceFirst("^" + program + " ", "");
    String line =
        Passwords.hide(typed.substring(DockerCommandLine.commandStart(typed)))
            .replaceFirst("(?s)<<<.*", "<<< ...");
    return request
        .parameter("on")
        .or(() ->
            stage.names().stream()
                .filter(node -> docker || stage.cluster().acceptsCommands(node))
                .findFirst())
        .or(() -> stage.names().stream().findFirst())
        .filter(stage.names()::contains)
        .map(node ->
            new TypedCommand(
                stage.nowNanos(),
                node,
                program,
                line,
                program.equals("kubectl") && SecretErrors.isAboutSecret(request)));
  }

  /** Of a line of the shell, only the commands of clients are shown, without what is expanded. */
  private static Optional<TypedCommand> ofShell(WorldStage stage, HttpRequest request) {
    List<String> commands = ClusterTerminal.clientCommands(request.body());
    String node = request.parameter("on").orElse(SimulationControlApi.firstServer(stage));
    if (commands.isEmpty() || !stage.names().contains(node)) {
      return Optional.empty();
    }
    String[] all =
        commands.stream().map(Passwords::hide).collect(Collectors.joining("; ")).split(" ", 2);
    boolean hidesError = request.body().toLowerCase(Locale.ROOT).contains("secret");
    return Optional.of(
        new TypedCommand(stage.nowNanos(), node, all[0], all.length > 1 ? all[1] : "", hidesError));
  }

  private static String kubectl(HttpRequest request) {
    try {
      return KubectlRequest.of(request)
          .line()
          .replaceAll("(--from-literal[= ]'?[^=\\s]*=)('[^']*'|\"[^\"]*\"|\\S*)", "$1...");
    } catch (IllegalArgumentException malformed) {
      return "...";
    }
  }

  /** Returns the line with the name of its program. */
  String whole() {
    return program + " " + line;
  }

  /** The error for a line that does not parse quotes all of it, with its input. */
  private static String withoutQuotedLine(String error) {
    return error.replaceFirst("(?s)(is never closed|ends with a backslash): .*", "$1");
  }

  /** Returns its result, given the response of the control port. */
  CommandEnd ended(long endNanos, HttpResponse response) {
    if (response instanceof HttpResponse.Complete whole
        && whole.status() == OK
        && Json.parse(whole.body()) instanceof Map<?, ?> fields
        && fields.get("exit") instanceof Long exit
        && fields.get("err") instanceof String err) {
      return new CommandEnd(
          startNanos,
          endNanos,
          node,
          program,
          line,
          exit.intValue(),
          hidesError ? SecretErrors.shown(err) : withoutQuotedLine(err));
    }
    return new CommandEnd(
        startNanos, endNanos, node, program, line, 1, "the command could not be run");
  }
}
