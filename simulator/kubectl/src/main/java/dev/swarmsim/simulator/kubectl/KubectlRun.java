package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.custom.CustomType;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.patch.MergePatch;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ResourceName;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.CommandConsole;
import dev.swarmsim.simulator.scenario.commandline.InteractiveCommands;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** One run of a command: its line, output, requests and errors. */
final class KubectlRun {
  private final KubectlLine line;
  private final ManifestFiles files;
  private final ApiConnection connection;
  private final UserConfig config;
  private final Optional<CommandConsole> console;
  private Optional<Gap> lacking = Optional.empty();
  private final String defaultNamespace;
  private final List<CustomType> customTypes;
  private final StringBuilder stdout = new StringBuilder();
  private final StringBuilder stderr = new StringBuilder();
  private final List<KubectlException> errors = new ArrayList<>();
  private final Set<String> warnings = new LinkedHashSet<>();

  /** The names of the system's objects that requests have not found. */
  private final List<String> missed = new ArrayList<>();

  private final List<Tree> printed = new ArrayList<>();
  private final CompletableFuture<CommandClient.Result> result = new CompletableFuture<>();

  KubectlRun(
      KubectlLine line,
      ManifestFiles files,
      ApiConnection connection,
      UserConfig config,
      Optional<CommandConsole> console) {
    this.config = config;
    this.console = console;
    this.defaultNamespace = config.context(line).text("namespace", "default");
    this.line = line;
    this.files = files;
    this.connection = connection;
    this.customTypes =
        Replayed.WITHOUT_POD_SECURITY.isSet(line) ? List.of() : connection.customTypes();
  }

  static CompletableFuture<Void> done() {
    return CompletableFuture.completedFuture(null);
  }

  CompletableFuture<CommandClient.Result> start() {
    var _ =
        done()
            .thenCompose(_ -> {
              Replayed.rejectLaterCommand(line);
              OutputFormat.normalize(line, files);
              KubectlAuth.impersonate(this);
              return line.flag("help")
                  ? KubectlTable.help(this)
                  : line.command().action().apply(this);
            })
            .thenRun(() -> printed.forEach(object -> write(1, ObjectPrinter.print(line, object))))
            .exceptionally(failure -> {
              errors.add(KubectlException.of(failure));
              return null;
            })
            .thenRun(() -> {
              errors.forEach(error -> error.gap().ifPresent(this::lacks));
              if (hasFailed()) {
                missed.forEach(name -> console.ifPresent(own -> own.missed(name)));
              }
              errors.forEach(
                  error -> write(2, errors.size() == 1 ? error.alone() : error.amongOthers()));
              end(errors.isEmpty() ? 0 : errors.getLast().exitCode());
            })
            .exceptionally(bug -> {
              result.completeExceptionally(bug);
              return null;
            });
    ApiConnection.atEnd(result, connection::close);
    return result;
  }

  /** Ends the command with the output that it has so far. */
  void end(int exitCode) {
    result.complete(new CommandClient.Result(exitCode, stdout.toString(), stderr.toString()));
  }

  KubectlLine line() {
    return line;
  }

  ManifestFiles files() {
    return files;
  }

  ApiConnection connection() {
    return connection;
  }

  UserConfig config() {
    return config;
  }

  List<CustomType> customTypes() {
    return customTypes;
  }

  boolean hasEnded() {
    return result.isDone();
  }

  /** Returns whether standard input is the terminal of a machine's shell. */
  boolean readsTerminal() {
    // A step of kubectl has no terminal.
    console.ifPresent(CommandConsole::usesShell);
    return console.isPresent() && console.get().input().isEmpty();
  }

  /** Returns the console if a command with {@code -i} moves its terminal into a container. */
  Optional<CommandConsole> entering(List<String> command) {
    return console.filter(
        own -> line.flag("stdin") && InteractiveCommands.isShell(command) && own.canEnter());
  }

  /** Returns the console, or rejects a command or flag that cannot work without one. */
  CommandConsole requireConsole(String what, String remedy) {
    console.ifPresent(CommandConsole::usesShell);
    return console.orElseThrow(() ->
        KubectlException.lacking(
            "swarmsim's built-in kubectl has "
                + what
                + " only in the shell of a machine; "
                + remedy));
  }

  void lacks(Gap gap) {
    lacking = gap.after(lacking);
    console.ifPresent(own -> own.lacks(gap));
  }

  /** Returns the gravest thing that the command has needed, and that is not simulated. */
  Optional<Gap> gap() {
    return lacking;
  }

  /** Reports a selector that has matched nothing, if it looks for objects of the system. */
  void matchedNothing(String namespace) {
    if (isOfSystem(namespace)) {
      console.ifPresent(own -> line.items("selector").forEach(own::missed));
    }
  }

  private static boolean isOfSystem(String namespace) {
    return namespace.matches("|kube-system|kube-public");
  }

  String namespace() {
    return line.text("namespace").isEmpty() ? defaultNamespace : line.text("namespace");
  }

  // ---- Output

  /** Writes to standard output for channel 1, and to standard error for 2. */
  void write(int channel, String text) {
    if (console.isEmpty()) {
      (channel == 1 ? stdout : stderr).append(text);
    } else if (hasEnded() || text.isEmpty()) {
      return;
    } else if (channel == 1) {
      console.get().print(text);
    } else {
      console.get().printError(text);
    }
  }

  void print(String text) {
    write(1, text + "\n");
  }

  void printError(String text) {
    write(2, text + "\n");
  }

  /** Prints a warning once. */
  void warn(String text) {
    if (warnings.add(text)) {
      printError("Warning: " + text);
    }
  }

  /** Prints what was done to an object, or the object itself if {@code --output} asks for it. */
  void report(Tree object, String operation) {
    if (line.has("output")) {
      printed.add(object);
    } else {
      print(
          ObjectPrinter.name(object)
              + " "
              + operation
              + (isDryRun("client")
                  ? " (dry run)"
                  : isDryRun("server") ? " (server dry run)" : ""));
    }
  }

  /** Records an error, which is printed at the end. */
  void fail(KubectlException error) {
    errors.add(error);
  }

  /** Removes the recorded errors, and returns their messages. */
  String takeErrors() {
    List<String> messages = errors.stream().map(Throwable::getMessage).toList();
    errors.clear();
    return messages.size() > 1 ? messages.toString() : String.join("", messages);
  }

  boolean hasFailed() {
    return !errors.isEmpty();
  }

  /** Works on one item after the other. An item that fails does not stop the others. */
  <T> CompletableFuture<Void> each(List<T> items, Function<T, CompletableFuture<?>> work) {
    CompletableFuture<Void> all = done();
    for (T item : items) {
      all =
          all.thenCompose(_ ->
              done()
                  .thenCompose(_ -> work.apply(item))
                  .handle((_, failure) -> {
                    if (failure != null) {
                      KubectlException error = KubectlException.of(failure);
                      if (error.isFatal()) {
                        throw error;
                      }
                      fail(error);
                    }
                    return null;
                  }));
    }
    return all;
  }

  // ---- Requests

  /** Returns whether {@code --dry-run} has a value: {@code client} or {@code server}. */
  boolean isDryRun(String where) {
    String value = line.text("dry-run", "none").replace("true", "client");
    if (!value.matches("none|client|server")) {
      throw new KubectlException(
          "Invalid dry-run value (%s). Must be \"none\", \"server\", or \"client\"."
              .formatted(value));
    }
    return value.equals(where);
  }

  /** Sends a request. The future fails with a {@link KubectlException} unless it succeeds. */
  CompletableFuture<Tree> send(ApiRequest request) {
    String command = line.command().name().split(" ", 2)[0];
    ApiRequest sent =
        request.isRead()
            ? request
            : request
                .with(
                    "fieldManager",
                    switch (command) {
                      case "apply" -> "kubectl-client-side-apply";
                      case "scale", "cordon", "uncordon", "drain" -> "kubectl";
                      default -> "kubectl-" + command;
                    })
                .with("dryRun", isDryRun("server") ? "All" : null);
    return connection
        .send(Replayed.adapt(line, sent))
        .thenApply(response -> {
          if (request.kind() == ApiKind.ENDPOINTS) {
            warn("v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice");
          }
          response.warnings().forEach(this::warn);
          if (response.code() == 404 && isOfSystem(request.namespace())) {
            missed.add(request.name());
          }
          if (!response.succeeded()) {
            var error = new KubectlException(response);
            // Some commands replace the error with one in their own words.
            error.gap().ifPresent(this::lacks);
            throw error;
          }
          return response.body();
        });
  }

  CompletableFuture<List<Tree>> list(ApiKind kind, String namespace, String labels, String fields) {
    return list(ObjectType.of(kind), namespace, labels, fields);
  }

  CompletableFuture<List<Tree>> list(
      ObjectType type, String namespace, String labels, String fields) {
    return send(type.typed(ApiRequest.list(type.kind(), type.isNamespaced() ? namespace : ""))
            .with("labelSelector", labels)
            .with("fieldSelector", fields))
        .thenApply(list -> list.trees("items").stream().map(type::typed).toList());
  }

  /**
   * Lists objects, and then passes on each change of them. Completes when the server ends the
   * watch.
   */
  CompletableFuture<Void> watch(
      ObjectType type,
      String namespace,
      String fields,
      Consumer<List<Tree>> listed,
      Consumer<Tree> changed) {
    requireConsole("--watch", "repeat the command, or use `kubectl wait`");
    ApiRequest request =
        type.typed(ApiRequest.list(type.kind(), type.isNamespaced() ? namespace : ""))
            .with("labelSelector", line.text("selector"))
            .with("fieldSelector", fields);
    return send(request)
        .thenCompose(list -> {
          listed.accept(list.trees("items").stream().map(type::typed).toList());
          return connection.follow(
              request.with("resourceVersion", list.text("metadata.resourceVersion")),
              object -> changed.accept(type.typed(object)));
        });
  }

  /** Returns a request for a patch of the type json, merge or strategic. */
  static ApiRequest patch(Tree object, String type, Object patch) {
    return about(
        object,
        new ApiRequest(
            ApiRequest.Verb.PATCH,
            kindOf(object),
            object.namespace(),
            object.name(),
            "",
            patch,
            Tree.of("patchType", type)));
  }

  /** Adds the type of its object to a request for a custom resource. */
  static ApiRequest about(Tree object, ApiRequest request) {
    return request.kind() == ApiKind.CUSTOM ? request.forTypeOf(object) : request;
  }

  /**
   * Returns a request for a strategic patch. A custom resource has no such thing, and gets a merge
   * patch.
   */
  static ApiRequest patch(Tree object, Tree patch) {
    return patch(object, kindOf(object) == ApiKind.CUSTOM ? "merge" : "strategic", patch);
  }

  /** Sends a strategic patch, and reports it. */
  CompletableFuture<Void> change(Tree object, Tree patch, String operation) {
    return (isDryRun("client")
            ? CompletableFuture.completedFuture(
                MergePatch.strategic(kindOf(object).type(), object, patch))
            : send(patch(object, patch)))
        .thenAccept(changed -> report(changed, operation));
  }

  static ApiKind kindOf(Tree object) {
    return ApiKind.of(object).orElse(ApiKind.CUSTOM);
  }

  /** Returns the type of an object that this run has selected. */
  ObjectType typeOf(Tree object) {
    return ApiKind.of(object)
        .map(ObjectType::of)
        .or(() ->
            customType(resource ->
                resource.kind().equals(object.text("kind"))
                    && resource.apiVersion().equals(object.text("apiVersion"))))
        .orElseThrow();
  }

  /** Returns the custom resource that passes a test, if possible in its stored version. */
  Optional<ObjectType> customType(Predicate<ResourceName> test) {
    return customTypes.stream()
        .filter(type -> test.test(type.resource()))
        .max(Comparator.comparing(type -> type.version().flag("storage")))
        .map(ObjectType::of);
  }

  /** Returns a handler for {@code exceptionally} that replaces the error of a request. */
  static <T> Function<Throwable, T> rethrow(UnaryOperator<KubectlException> change) {
    return failure -> {
      KubectlException error = KubectlException.of(failure);
      throw error.isFatal() ? error : change.apply(error);
    };
  }

  /** Returns a request's result, or an empty tree if its object is not found. */
  static CompletableFuture<Tree> orEmpty(CompletableFuture<Tree> request) {
    return request.exceptionally(failure -> {
      KubectlException error = KubectlException.of(failure);
      if (error.code() != 404) {
        throw error;
      }
      return Tree.EMPTY;
    });
  }
}
