package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.access.Access;
import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.apiserver.StreamTargets;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.machine.CommandConsole;
import dev.swarmsim.simulator.scenario.commandline.ContainerLogin;
import dev.swarmsim.simulator.scenario.commandline.InteractiveCommands;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code kubectl logs} and {@code exec}, which the API server passes to a kubelet. */
final class KubectlStreams {
  private static final long LINES_WITH_SELECTOR = 10;
  private static final long MAX_FOLLOWED = 5;

  private KubectlStreams() {}

  static CompletableFuture<Void> logs(KubectlRun run) {
    KubectlLine line = run.line();
    List<String> words = line.arguments();
    if (words.isEmpty() != line.has("selector") || words.size() > 2) {
      throw KubectlException.usage(
          line.has("selector")
              ? "only a selector (-l) or a POD name is allowed"
              : "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\n"
                  + "POD or TYPE/NAME is a required argument for the logs command",
          "logs");
    }
    if (line.flag("follow")) {
      run.requireConsole("`logs --follow`", "repeat `kubectl logs`");
    }
    long tail = line.number("tail").orElse(words.isEmpty() ? LINES_WITH_SELECTOR : -1);
    Tree options =
        Tree.of(
            "timestamps",
            line.flag("timestamps"),
            "tailLines",
            tail < 0 ? null : tail,
            "follow",
            line.flag("follow") ? true : null,
            "sinceNanos",
            line.has("since") ? run.connection().dateNanos() - line.nanos("since") : 0L);
    String container = words.size() == 2 ? words.getLast() : line.text("container");
    if (line.flag("all-containers") && !container.isEmpty()) {
      throw new KubectlException(
          "--all-containers=true should not be specified with container name " + container);
    }
    if (!words.isEmpty()) {
      return pod(run, words.getFirst(), true)
          .thenCompose(pod -> logs(run, List.of(pod), container, options));
    }
    var selection = new ObjectSelection(run, List.of("pods"), true);
    return selection
        .fetch()
        .thenCompose(pods -> {
          if (pods.isEmpty()) {
            selection.reportNone();
          }
          return logs(run, pods, container, options);
        });
  }

  /** Prints one log after the other, or follows all of them concurrently. */
  private static CompletableFuture<Void> logs(
      KubectlRun run, List<Tree> pods, String named, Tree options) {
    var sources = new ArrayList<Map.Entry<Tree, String>>();
    for (Tree pod : pods.stream().filter(one -> !Pods.node(one).isEmpty()).toList()) {
      if (run.line().flag("all-containers")) {
        Pods.allContainers(pod).forEach(one -> sources.add(Map.entry(pod, one.text("name"))));
      } else {
        sources.add(Map.entry(pod, named));
      }
    }
    Function<Map.Entry<Tree, String>, CompletableFuture<?>> log =
        source -> {
          Tree pod = source.getKey();
          String container = container(run, pod, source.getValue());
          String prefix =
              run.line().flag("prefix") ? "[pod/" + pod.name() + "/" + container + "] " : "";
          return stream(
              run,
              pod,
              container,
              "log",
              options,
              "",
              (_, text) ->
                  run.write(
                      1,
                      prefix.isEmpty()
                          ? text
                          : text.lines()
                              .map(row -> prefix + row + "\n")
                              .collect(Collectors.joining())));
        };
    if (!options.flag("follow")) {
      return run.each(sources, log);
    }
    long limit = run.line().number("max-log-requests").orElse(MAX_FOLLOWED);
    if (sources.size() > limit) {
      throw new KubectlException(
          "you are attempting to follow %d log streams, but maximum allowed concurrency is %d, use --max-log-requests to increase the limit"
              .formatted(sources.size(), limit));
    }
    CompletableFuture<Void> all = KubectlRun.done();
    for (Map.Entry<Tree, String> source : sources) {
      CompletableFuture<Void> followed = run.each(List.of(source), log);
      all = all.thenCompose(_ -> followed);
    }
    return all;
  }

  /** Rejects a command that would read from the terminal. An empty one is the image's own. */
  static void rejectInteractive(KubectlRun run, List<String> command) {
    if (run.line().flag("stdin")
        && run.readsTerminal()
        && run.entering(command).isEmpty()
        && InteractiveCommands.includes(command)) {
      throw KubectlException.lacking(
          "swarmsim's built-in kubectl can type only into sh or bash, at the end of a line; run one"
              + " command with `kubectl exec POD -- COMMAND`, or, if it has a shell, pipe the input"
              + " into `kubectl "
              + run.line().command().name()
              + " -i`");
    }
  }

  static CompletableFuture<Void> exec(KubectlRun run) {
    KubectlLine line = run.line();
    if (line.arguments().size() > 1) {
      throw KubectlException.usage(
          "exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead",
          "exec");
    } else if (line.arguments().isEmpty()) {
      throw new KubectlException("pod, type/name or --filename must be specified");
    } else if (line.trailing().isEmpty()) {
      throw new KubectlException("you must specify at least one command for the container");
    }
    rejectInteractive(run, line.trailing());
    return pod(run, line.arguments().getFirst(), false)
        .thenCompose(pod -> {
          if (Pods.isFinished(pod)) {
            throw new KubectlException(
                "cannot exec into a container in a completed pod; current phase is "
                    + Pods.phase(pod));
          } else if (Pods.node(pod).isEmpty()) {
            throw new KubectlException(
                ApiError.badRequest("pod " + pod.name() + " does not have a host assigned")
                    .result());
          } else if (line.flag("tty") && line.flag("stdin") && !run.readsTerminal()) {
            run.printError(
                "Unable to use a TTY - input is not a terminal or the right kind of file");
          }
          String container = container(run, pod, line.text("container"));
          Optional<CommandConsole> entering = run.entering(line.trailing());
          String shell = line.trailing().getFirst();
          Tree options =
              Tree.of(
                  "command",
                  entering.isPresent() ? ContainerLogin.trial(shell) : line.trailing(),
                  "stdin",
                  line.flag("stdin"));
          return stream(run, pod, container, "exec", options, line.stdin(), run::write)
              .thenRun(() ->
                  entering.ifPresent(
                      console -> console.enter(login(run, pod, container, shell, false))));
        });
  }

  /** Returns the request to enter a container. With {@code --rm}, its pod is deleted afterwards. */
  static ContainerLogin login(
      KubectlRun run, Tree pod, String container, String shell, boolean isMain) {
    return new ContainerLogin(
        Pods.node(pod),
        StreamTargets.containerId(pod, container, false, false),
        pod.name(),
        shell,
        List.of(),
        "",
        "",
        isMain,
        List.of("kubectl", "exec", "-n", pod.namespace(), pod.name(), "--"),
        isMain && run.line().flag("rm")
            ? List.of("kubectl", "delete", "pod", "-n", pod.namespace(), pod.name())
            : List.of());
  }

  /**
   * Returns the pod that a word names, or the one that has been ready longest among those that it
   * selects.
   */
  static CompletableFuture<Tree> pod(KubectlRun run, String word, boolean forLogs) {
    var selection =
        new ObjectSelection(run, List.of(word.contains("/") ? word : "pod/" + word), false);
    return selection
        .fetch(selection.parts().getFirst())
        .exceptionally(
            KubectlRun.rethrow(error ->
                forLogs && error.code() == 404
                    ? new KubectlException(
                        "error from server (NotFound): %s in namespace \"%s\""
                            .formatted(error.getMessage(), run.namespace()))
                    : error))
        .thenCompose(found -> {
          Tree object = found.getFirst();
          ApiKind kind = KubectlRun.kindOf(object);
          if (kind == ApiKind.POD) {
            return CompletableFuture.completedFuture(object);
          } else if (!object.has("spec.selector")) {
            throw new KubectlException(ObjectPrinter.name(object) + " selects no pods");
          }
          Selector selector =
              kind == ApiKind.SERVICE
                  ? Selector.ofLabels(object.tree("spec.selector"))
                  : Selector.ofWorkload(object);
          return run.list(ApiKind.POD, object.namespace(), selector.toString(), "")
              .thenApply(pods -> {
                Tree first =
                    pods.stream()
                        .min(
                            Comparator.<Tree, Boolean>comparing(pod -> !Pods.isReady(pod))
                                .thenComparing(pod -> !Pods.phase(pod).equals("Running"))
                                .thenComparing(pod ->
                                    Conditions.find(pod, "Ready").text("lastTransitionTime")))
                        .orElseThrow(
                            () -> new KubectlException("timed out waiting for the condition"));
                if (forLogs && pods.size() > 1) {
                  run.printError(
                      "Found %d pods, using pod/%s".formatted(pods.size(), first.name()));
                }
                return first;
              });
        });
  }

  static String container(KubectlRun run, Tree pod, String named) {
    String annotated = pod.annotations().value("kubectl.kubernetes.io/default-container");
    if (!named.isEmpty() || !annotated.isEmpty()) {
      return named.isEmpty() ? annotated : named;
    }
    List<String> names =
        Stream.concat(
                pod.trees("spec.containers").stream().map(one -> one.text("name")),
                pod.trees("spec.initContainers").stream().map(one -> one.text("name") + " (init)"))
            .toList();
    if (names.size() > 1) {
      run.printError(
          "Defaulted container \"%s\" out of: %s"
              .formatted(names.getFirst(), String.join(", ", names)));
    }
    return names.getFirst();
  }

  /**
   * Opens a stream of the kind log, exec or attach, and completes at its end.
   *
   * @param input what is sent if the options have {@code stdin}
   * @param output receives the channel and the text
   */
  static CompletableFuture<Void> stream(
      KubectlRun run,
      Tree pod,
      String container,
      String kind,
      Tree options,
      String input,
      BiConsumer<Integer, String> output) {
    boolean log = kind.equals("log");
    boolean previous = run.line().flag("previous");
    if (log
        && Pods.allContainers(pod).stream().noneMatch(one -> one.text("name").equals(container))) {
      throw new KubectlException(
          "container %s is not valid for pod %s".formatted(container, pod.name()));
    }
    return run.connection()
        .<Void>call((process, server, response) -> {
          run.connection()
              .require(
                  server,
                  Access.to(
                      log ? "get" : "create",
                      ApiKind.POD.resource(),
                      kind,
                      pod.namespace(),
                      pod.name()));
          if (!log) {
            run.connection().countEffect();
          }
          ApiEndpoint.OpenStream stream =
              process.openStream(
                  Pods.node(pod),
                  kind,
                  StreamTargets.containerId(pod, container, log, previous),
                  options,
                  new ApiEndpoint.StreamReader() {
                    @Override
                    public void output(int channel, String text) {
                      output.accept(channel, text);
                    }

                    @Override
                    public void lacked(Gap gap) {
                      if (gap.stops() && run.gap().filter(Gap::stops).isEmpty()) {
                        run.printError("swarmsim: " + gap.sentence());
                      }
                      run.lacks(gap);
                    }

                    @Override
                    public void ended(int exitCode, String error) {
                      if (!error.isEmpty()) {
                        response.completeExceptionally(
                            new KubectlException(
                                new ApiError(
                                        500, "InternalError", "Internal error occurred: " + error)
                                    .result()));
                      } else if (exitCode != 0) {
                        response.completeExceptionally(
                            KubectlException.fatal(
                                "command terminated with exit code " + exitCode, exitCode));
                      } else {
                        response.complete(null);
                      }
                    }
                  });
          if (options.flag("stdin")) {
            stream.input().accept(Optional.of(input));
            stream.input().accept(Optional.empty());
          }
          ApiConnection.atEnd(response, () -> process.serve(_ -> stream.close().run()));
        })
        .exceptionally(
            KubectlRun.rethrow(error ->
                !log && error.code() == 500 ? new KubectlException(error.getMessage()) : error));
  }
}
