package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Makes one attempt to start a container whose image is present, up to its {@code postStart}. */
record ContainerStart(ContainerContext container, Listener listener) {
  /** A real hook has no limit. */
  private static final long HOOK_TIMEOUT_NANOS = 60 * Times.MINUTE;

  /** Receives the steps of the attempt, which ends with one of the last three. */
  interface Listener {
    /** Called when the hook of a run begins. */
    void hooking(String id);

    void started();

    /** Called if no container was created. */
    void failed(StartProblem problem);

    void hookFailed(StartProblem problem);
  }

  /**
   * Begins the attempt.
   *
   * @param attempt the number of earlier runs
   */
  void begin(int attempt) {
    PodRuntime.Launch launch;
    try {
      launch = launch(attempt);
    } catch (PodInputs.Missing missing) {
      if (!container.runtime().resumes(container.pod().uid(), container.name())) {
        fail("CreateContainerConfigError", missing.getMessage());
        return;
      }
      launch = launch(attempt, Map.of(), List.of());
    }
    Optional<String> root = rootError(attempt);
    if (root.isPresent()) {
      fail(
          "CreateContainerConfigError",
          "%s (pod: \"%s\", container: %s)"
              .formatted(root.get(), container.podInMessages(), container.name()));
    } else {
      container.runtime().start(launch, this::created);
    }
  }

  /** Returns why {@code runAsNonRoot} forbids the start. */
  private Optional<String> rootError(int attempt) {
    Tree security = Pods.securityContext(container.pod(), container.spec());
    if (!security.flag("runAsNonRoot")
        || container.runtime().resumes(container.pod().uid(), container.name())) {
      return Optional.empty();
    } else if (security.has("runAsUser")) {
      return Optional.of("container's runAsUser breaks non-root policy")
          .filter(_ -> security.number("runAsUser") == 0);
    }
    Optional<String> user =
        container
            .runtime()
            .imageUser(container.spec().text("image"))
            .map(both -> both.split(":", 2)[0]);
    if (user.isEmpty() && attempt == 0) {
      container.inform(
          ContainerContext.NOT_SIMULATED,
          "The image is assumed to have a numeric user other than 0, as runAsNonRoot requires");
    }
    return user.filter(name -> !name.matches("0*[1-9][0-9]*"))
        .map(name ->
            name.matches("0*")
                ? "container has runAsNonRoot and image will run as root"
                : "container has runAsNonRoot and image has non-numeric user (%s), cannot verify user is non-root"
                    .formatted(name));
  }

  private PodRuntime.Launch launch(int attempt) {
    Tree spec = container.spec();
    PodEnvironment environment = container.owner().environment();
    Map<String, String> variables = environment.variables(spec);
    return launch(attempt, variables, new PodVolumes(environment).mounts(spec, variables));
  }

  private PodRuntime.Launch launch(
      int attempt, Map<String, String> variables, List<PodRuntime.VolumeMount> mounts) {
    Tree spec = container.spec();
    Function<String, List<String>> expanded =
        field ->
            spec.texts(field).stream().map(word -> PodEnvironment.expand(word, variables)).toList();
    boolean ends =
        container.init()
            ? !Pods.isSidecar(spec)
            : Owners.controller(container.pod()).text("kind").equals("Job")
                || Pods.isHelmHook(container.pod());
    return new PodRuntime.Launch(
        container.pod(),
        spec,
        attempt,
        expanded.apply("command"),
        expanded.apply("args"),
        variables,
        mounts,
        ends ? PodRuntime.Role.TASK : PodRuntime.Role.SERVER);
  }

  private void fail(String reason, String message) {
    container.warn("Failed", "Error: " + message);
    listener.failed(new StartProblem(reason, message));
  }

  private void created(String error) {
    if (!error.isEmpty()) {
      fail("CreateContainerError", error);
      return;
    }
    String name = container.name();
    Optional<PodRuntime.Instance> run =
        container.runtime().instances(container.pod().uid()).stream()
            .filter(one -> one.name().equals(name))
            .reduce((_, newer) -> newer);
    container.inform("Created", "Created container: " + name);
    run.map(PodRuntime.Instance::message)
        .filter(message -> !message.isEmpty())
        .ifPresentOrElse(
            message -> container.warn("Failed", "Error: " + message),
            () -> container.inform("Started", "Started container " + name));
    Tree hook = container.spec().tree("lifecycle.postStart");
    run.filter(one -> one.runs() && !hook.isEmpty())
        .ifPresentOrElse(one -> hook(hook, one.id()), listener::started);
  }

  private void hook(Tree hook, String id) {
    listener.hooking(id);
    container.hook(
        hook,
        id,
        HOOK_TIMEOUT_NANOS,
        failure ->
            failure.ifPresentOrElse(
                output -> {
                  container.warn("FailedPostStartHook", "PostStartHook failed");
                  listener.hookFailed(
                      new StartProblem("PostStartHookError", message(hook, output)));
                },
                listener::started));
  }

  /** Returns the error of a failed hook. Kubernetes adds a text of the runtime to its output. */
  private String message(Tree hook, String output) {
    return "%s for Container \"%s\" in Pod \"%s\" failed - error: %s"
        .formatted(
            hook.has("exec")
                ? "Exec lifecycle hook ([" + String.join(" ", hook.texts("exec.command")) + "])"
                : "HTTP lifecycle hook (" + hook.text("httpGet.path") + ")",
            container.name(),
            container.podInMessages(),
            output);
  }
}
