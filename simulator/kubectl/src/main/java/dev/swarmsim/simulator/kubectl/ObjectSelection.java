package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ResourceName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The objects that a line names: by {@code TYPE NAME}, {@code TYPE/NAME}, a selector, or files. */
final class ObjectSelection {
  /**
   * One request's worth of objects.
   *
   * @param name empty for all that the selectors match
   * @param source the file that names it; empty for an argument
   */
  record Part(ObjectType type, String namespace, String name, String source) {}

  private final KubectlRun run;
  private final List<Part> parts = new ArrayList<>();

  /**
   * Reads the arguments that name objects.
   *
   * @param listsByDefault whether a type alone means all its objects
   */
  ObjectSelection(KubectlRun run, List<String> words, boolean listsByDefault) {
    this.run = run;
    KubectlLine line = run.line();
    if (line.has("filename")) {
      if (!words.isEmpty() || line.has("selector")) {
        throw words.isEmpty()
            ? KubectlException.needsServe("--selector together with --filename")
            : new KubectlException(
                "when paths, URLs, or stdin is provided as input, you may not specify a resource by"
                    + " arguments as well");
      }
      run.files()
          .manifests(run)
          .forEach(one ->
              parts.add(
                  new Part(
                      one.type(), one.object().namespace(), one.object().name(), one.source())));
    } else if (words.isEmpty()) {
      throw new KubectlException(
          """
          You must provide one or more resources by argument or filename.
          Example resource specifications include:
             '-f rsrc.yaml'
             '--filename=rsrc.json'
             '<resource> <name>'
             '<resource>'\
          """);
    } else if (words.stream().anyMatch(word -> word.contains("/"))) {
      words.forEach(this::addPair);
    } else {
      if (words.size() == 1 && !listsByDefault && !hasSelector()) {
        throw new KubectlException("resource(s) were provided, but no name was specified");
      }
      for (String type : words.getFirst().split(",", -1)) {
        for (ObjectType kind :
            type.equals("all")
                ? ApiKind.BUILT_IN.stream()
                    .filter(one -> one.resource().inAll() && !isMissing(run, one))
                    .map(ObjectType::of)
                    .toList()
                : List.of(kind(run, type))) {
          (words.size() == 1 ? List.of("") : words.subList(1, words.size()))
              .forEach(name -> add(kind, name));
        }
      }
    }
  }

  private boolean hasSelector() {
    return run.line().has("selector") || run.line().has("field-selector") || run.line().flag("all");
  }

  private void addPair(String word) {
    String[] pair = word.split("/", -1);
    if (pair.length == 1) {
      throw new KubectlException(
          "there is no need to specify a resource type as a separate argument when passing"
              + " arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>'"
              + " instead of 'kubectl get resource resource/<resource_name>'");
    } else if (pair.length > 2 || pair[0].isEmpty() || pair[1].isEmpty()) {
      throw new KubectlException(
          pair.length > 2
              ? "arguments in resource/name form may not have more than one slash"
              : "arguments in resource/name form must have a single resource and name");
    }
    add(kind(run, pair[0]), pair[1]);
  }

  private void add(ObjectType kind, String name) {
    boolean everywhere = run.line().flag("all-namespaces");
    if (!name.isEmpty() && hasSelector()) {
      throw new KubectlException("name cannot be provided when a selector is specified");
    } else if (!name.isEmpty() && everywhere && kind.isNamespaced()) {
      throw new KubectlException("a resource cannot be retrieved by name across all namespaces");
    }
    parts.add(new Part(kind, kind.isNamespaced() && !everywhere ? run.namespace() : "", name, ""));
  }

  /** Returns the kind that a word such as {@code po} or {@code deployments.apps} names. */
  static ObjectType kind(KubectlRun run, String word) {
    String[] typed = word.toLowerCase(Locale.ROOT).split("\\.", 2);
    return kind(
            run,
            resource ->
                (typed[0].equals(resource.plural())
                        || typed[0].equals(resource.singular())
                        || typed[0].equalsIgnoreCase(resource.kind())
                        || resource.shortNames().contains(typed[0]))
                    && (typed.length == 1
                        || typed[1].equals(resource.group())
                        || typed[1].equals(resource.version() + "." + resource.group())))
        .orElseThrow(() ->
            new KubectlException("the server doesn't have a resource type \"" + typed[0] + "\""));
  }

  /** Returns the kind that passes a test, or throws if it is one that is not simulated. */
  static Optional<ObjectType> kind(KubectlRun run, Predicate<ResourceName> test) {
    Stream.concat(
            ResourceName.UNSIMULATED.stream(),
            ApiKind.BUILT_IN.stream().filter(kind -> isMissing(run, kind)).map(ApiKind::resource))
        .filter(test)
        .findFirst()
        .ifPresent(resource -> {
          throw new KubectlException(
              ApiError.notSimulated(
                      "the kind "
                          + resource.kind()
                          + "; its guide to Kubernetes lists the kinds that it has")
                  .result());
        });
    return ApiKind.BUILT_IN.stream()
        .filter(kind -> test.test(kind.resource()))
        .findFirst()
        .map(ObjectType::of)
        .or(() -> run.customType(test));
  }

  private static boolean isMissing(KubectlRun run, ApiKind kind) {
    return kind.isRare() && Replayed.FIRST_FORMAT.isSet(run.line());
  }

  List<Part> parts() {
    return parts;
  }

  /** Returns whether the line names exactly one object. */
  boolean isSingle() {
    return parts.size() == 1 && !parts.getFirst().name().isEmpty();
  }

  CompletableFuture<List<Tree>> fetch(Part part) {
    if (part.name().isEmpty() && part.source().isEmpty()) {
      String labels = run.line().text("selector");
      String fields = run.line().text("field-selector");
      return run.list(part.type(), part.namespace(), labels, fields)
          .exceptionally(
              KubectlRun.rethrow(error ->
                  error.code() != 400
                      ? error
                      : error.after(
                          "Unable to find \"%s\" that match label selector \"%s\", field selector \"%s\": "
                              .formatted(
                                  ObjectPrinter.resource(part.type().resource()),
                                  labels,
                                  fields))));
    } else if (part.name().isEmpty()) {
      throw new KubectlException("resource name may not be empty");
    }
    String subresource =
        run.line().command().name().equals("get") ? run.line().text("subresource") : "";
    CompletableFuture<Tree> found =
        run.send(
                part.type()
                    .typed(ApiRequest.get(part.type().kind(), part.namespace(), part.name()))
                    .at(subresource))
            .thenApply(part.type()::typed);
    return (run.line().flag("ignore-not-found") ? KubectlRun.orEmpty(found) : found)
        .thenApply(object -> object.isEmpty() ? List.of() : List.of(object));
  }

  /** Fetches all objects. One that is missing is an error of the run. */
  CompletableFuture<List<Tree>> fetch() {
    var objects = new ArrayList<Tree>();
    return run.each(parts, part -> fetch(part).thenAccept(objects::addAll)).thenApply(_ -> objects);
  }

  /** Fetches all objects, and works on one after the other. */
  CompletableFuture<Void> each(Function<Tree, CompletableFuture<?>> work) {
    return fetch().thenCompose(objects -> run.each(objects, work));
  }

  /** Prints that nothing was found, unless an error says why. */
  void reportNone() {
    if (!run.hasFailed() && !run.line().flag("ignore-not-found")) {
      parts.forEach(part -> run.matchedNothing(part.namespace()));
      run.printError(
          parts.stream().allMatch(part -> part.namespace().isEmpty())
              ? "No resources found"
              : "No resources found in " + run.namespace() + " namespace.");
    }
  }
}
