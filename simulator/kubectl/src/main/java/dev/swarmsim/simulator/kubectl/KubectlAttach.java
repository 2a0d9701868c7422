package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.machine.CommandConsole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** {@code kubectl attach}, and what {@code kubectl run} does with {@code -i} and {@code --rm}. */
final class KubectlAttach {
  private static final long START_NANOS = Times.MINUTE;

  private KubectlAttach() {}

  static CompletableFuture<Void> start(KubectlRun run) {
    run.requireConsole("`attach`", "use `kubectl logs`");
    KubectlStreams.rejectInteractive(run, List.of());
    return KubectlStreams.pod(run, run.line().name(), false)
        .thenCompose(pod -> {
          if (Pods.isFinished(pod)) {
            throw new KubectlException(
                "cannot attach a container in a completed pod; current phase is "
                    + Pods.phase(pod));
          }
          String container = KubectlStreams.container(run, pod, run.line().text("container"));
          if (run.line().flag("stdin")
              && Pods.allContainers(pod).stream()
                  .anyMatch(one -> one.text("name").equals(container) && !one.flag("stdin"))) {
            throw new KubectlException(
                "container " + container + " has no standard input; use `kubectl exec -i`");
          }
          return attach(run, pod, container, run::write);
        });
  }

  private static CompletableFuture<Void> attach(
      KubectlRun run, Tree pod, String container, BiConsumer<Integer, String> output) {
    Tree options = Tree.of("stdin", run.line().flag("stdin"));
    return KubectlStreams.stream(
        run, pod, container, "attach", options, run.line().stdin(), output);
  }

  /** Returns whether {@code kubectl run} attaches to its pod, and rejects flags that conflict. */
  static boolean isRequested(KubectlRun run, List<String> command) {
    KubectlLine line = run.line();
    boolean attaches = line.flag("attach", line.flag("stdin"));
    if (line.flag("tty") && !line.flag("stdin")) {
      throw KubectlException.usage(
          "-i/--stdin is required for containers with -t/--tty=true", "run");
    } else if (line.flag("rm") && !attaches) {
      throw KubectlException.usage("--rm should only be used for attached containers", "run");
    } else if (attaches && (run.isDryRun("client") || run.isDryRun("server"))) {
      throw KubectlException.usage(
          "--dry-run=[server|client] can't be used with attached containers options (--attach,"
              + " --stdin, or --tty)",
          "run");
    } else if (attaches) {
      KubectlStreams.rejectInteractive(run, commandOf(command, line.text("image")));
    }
    return attaches;
  }

  /** Returns the given command, or else the shell that a base image runs by default. */
  private static List<String> commandOf(List<String> given, String image) {
    boolean base = image.matches("(alpine|busybox|debian|ubuntu)(:.*)?");
    return given.isEmpty() && base
        ? List.of(image.matches("(alpine|busybox).*") ? "sh" : "bash")
        : given;
  }

  /** Prints the output of a new pod until its container ends. Then deletes it, for {@code --rm}. */
  static CompletableFuture<Void> toNewPod(KubectlRun run, Tree created) {
    Tree container = created.trees("spec.containers").getFirst();
    List<String> command =
        commandOf(
            container.texts(container.has("command") ? "command" : "args"),
            container.text("image"));
    Optional<CommandConsole> entering = run.entering(command);
    if (entering.isPresent()) {
      return await(run, created, KubectlAttach::hasStarted)
          .thenAccept(pod ->
              entering
                  .get()
                  .enter(KubectlStreams.login(run, pod, pod.name(), command.getFirst(), true)));
    }
    CompletableFuture<Void> ended =
        run.each(
            List.of(created),
            pod ->
                await(run, pod, KubectlAttach::hasStarted)
                    .thenCompose(started -> follow(run, started)));
    if (!run.line().flag("rm")) {
      return ended;
    }
    return ended
        .thenCompose(_ -> run.send(ApiRequest.delete(ApiKind.POD, created)))
        .thenRun(() -> {
          if (!run.line().flag("quiet")) {
            run.print(KubectlDelete.message(ObjectType.of(ApiKind.POD), created, "deleted"));
          }
        });
  }

  private static Tree status(Tree pod) {
    return pod.trees("status.containerStatuses").stream().findFirst().orElse(Tree.EMPTY);
  }

  private static boolean hasStarted(Tree pod) {
    return status(pod).has("containerID") || Pods.isFinished(pod);
  }

  /** Returns the first version of a pod that passes a test. */
  private static CompletableFuture<Tree> await(KubectlRun run, Tree pod, Predicate<Tree> test) {
    var passed = new ArrayList<Tree>();
    CompletableFuture<Void> watch =
        run.connection().watch(ApiKind.POD, pod, now -> test.test(now) && passed.add(now));
    return run.connection()
        .within(START_NANOS, watch, new KubectlException("timed out waiting for the condition"))
        .thenApply(_ -> passed.getFirst());
  }

  /** Prints a pod's output. It comes from the log, which includes what preceded the attachment. */
  private static CompletableFuture<Void> follow(KubectlRun run, Tree pod) {
    if (run.line().flag("stdin") && status(pod).has("state.running")) {
      // This fails if the container has ended meanwhile, and then it needs no input.
      var _ = attach(run, pod, pod.name(), (_, _) -> {});
    }
    CompletableFuture<Void> printed =
        KubectlStreams.stream(
            run, pod, pod.name(), "log", Tree.of("follow", true, "attached", true), "", run::write);
    if (!pod.text("spec.restartPolicy").equals("Never")) {
      return printed;
    }
    return printed
        .thenCompose(_ -> await(run, pod, Pods::isFinished))
        .thenAccept(finished -> {
          Tree end = status(finished).tree("state.terminated");
          if (end.count("exitCode") != 0) {
            run.fail(
                KubectlException.fatal(
                    "pod %s terminated (%s)".formatted(pod.key(), end.text("reason")),
                    end.count("exitCode")));
          }
        });
  }
}
