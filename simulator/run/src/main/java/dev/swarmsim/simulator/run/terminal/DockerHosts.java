package dev.swarmsim.simulator.run.terminal;

import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import dev.swarmsim.simulator.run.client.EngineClient;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Selects docker's daemon by {@code -H} or {@code DOCKER_HOST}, with the errors of docker 28.2. */
final class DockerHosts {
  private static final Pattern FLAG = Pattern.compile("(?:-H=?|--host=)(.*)");
  private static final Pattern URL =
      Pattern.compile("(?:tcp://|(ssh)://(?:[^@]+@)?)?([\\w.-]*)(?::(\\d+))?/?");
  private static final String INVALID = "Failed to initialize: unable to resolve docker endpoint: ";
  private static final String NO_DAEMON =
      "Cannot connect to the Docker daemon at %s. Is the docker daemon running?";
  private static final String NO_SSH =
      "error during connect: Head \"http://docker.example.com/_ping\": command [ssh -- %s docker"
          + " system dial-stdio] has exited with exit status 255, make sure the URL is valid, and"
          + " Docker 18.09 or later is installed on the remote host: stderr=%s";

  private DockerHosts() {}

  /** Starts a client, passing it the daemon's machine and the arguments without {@code -H}. */
  static CompletableFuture<Integer> connect(
      ProgramCall call,
      BiFunction<TerminalMachine, List<String>, CompletableFuture<Integer>> client) {
    TerminalMachine local = TerminalMachine.of(call);
    List<String> words = call.arguments();
    if (!call.name().equals(EngineClient.NAME)) {
      return client.apply(local, words);
    }
    Matcher flag = FLAG.matcher(words.isEmpty() ? "" : words.getFirst());
    String url = call.variables().getOrDefault("DOCKER_HOST", "");
    int used = 0;
    if (words.size() > 1 && words.getFirst().matches("-H|--host")) {
      url = words.get(1);
      used = 2;
    } else if (flag.matches()) {
      url = flag.group(1);
      used = 1;
    }
    if (used > 0 || !url.isEmpty()) {
      // A step of docker always uses the daemon of its own machine.
      local.line().usedShell();
    }
    List<String> rest = words.subList(used, words.size());
    return url.matches("|unix://(/(var/)?run/docker\\.sock)?")
        ? client.apply(local, rest)
        : dial(call, url, remote -> client.apply(remote, rest));
  }

  private static CompletableFuture<Integer> dial(
      ProgramCall call, String url, Function<TerminalMachine, CompletableFuture<Integer>> client) {
    Matcher parts = URL.matcher(url);
    if (url.startsWith("unix://")) {
      return fail(call, NO_DAEMON.formatted(url));
    } else if (!parts.matches()) {
      return fail(call, INVALID + "invalid bind address format: " + url);
    }
    boolean ssh = parts.group(1) != null;
    String host = parts.group(2).isEmpty() ? "localhost" : parts.group(2);
    String usualPort = ssh ? "22" : "2375";
    String port = parts.group(3) == null ? usualPort : parts.group(3);
    ToolOptions.require(!ssh || port.equals(usualPort), "ssh on port " + port);
    String refused =
        NO_DAEMON.formatted(ssh ? "http://docker.example.com" : "tcp://" + host + ":" + port);
    TerminalMachine local = TerminalMachine.of(call);
    Optional<TerminalMachine> remote = local.find(host);
    if (remote.isEmpty() && !host.matches("[\\d.]+")) {
      String unknown = "ssh: Could not resolve hostname " + host + ": Name or service not known";
      String noHost =
          "error during connect: Head \"http://%1$s:%2$s/_ping\": dial tcp: lookup %1$s: no such host"
              .formatted(host, port);
      return fail(call, ssh ? NO_SSH.formatted(host, unknown) : noHost);
    } else if (remote.isEmpty() || !local.reaches(remote.get())) {
      String error = ssh ? NO_SSH.formatted(host, RemotePrograms.timedOut(host)) : refused;
      return call.sleep(RemotePrograms.CONNECT_TIMEOUT_NANOS).thenCompose(_ -> fail(call, error));
    } else if (!port.equals(usualPort) || !responds(remote.get())) {
      return fail(call, refused);
    } else if (!ssh && local.terminal().isFirstUseOfTcp()) {
      local
          .line()
          .remark("a real daemon listens on port 2375 only if it is configured to; here all do");
    }
    return client.apply(remote.get());
  }

  private static boolean responds(TerminalMachine machine) {
    return !(machine.terminal().context().clients().apply(EngineClient.NAME)
            instanceof EngineClient docker)
        || docker.engines().apply(machine.name()).isPresent();
  }

  private static CompletableFuture<Integer> fail(ProgramCall call, String error) {
    call.printError(error + "\n");
    return CompletableFuture.completedFuture(1);
  }
}
