package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiView;
import dev.swarmsim.kubernetes.schema.ResourceName;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.kubectl.text.ManifestYaml;
import dev.swarmsim.simulator.machine.CommandConsole;
import dev.swarmsim.simulator.scenario.FileText;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads the objects that {@code --filename} names, from a scenario's files, a machine's files or
 * standard input.
 */
final class ManifestFiles {
  private static final String NO_VALIDATION =
      "; if you choose to ignore these errors, turn validation off with --validate=false";

  /** An object as a file has it, with its namespace. The source is the file's name. */
  record KubeManifest(String source, ObjectType type, Tree object) {}

  private final ScenarioFiles files;
  private final BiConsumer<String, String> onRead;

  private final Optional<CommandConsole> console;

  ManifestFiles(ScenarioFiles files, BiConsumer<String, String> onRead) {
    this.files = files;
    this.onRead = onRead;
    this.console = Optional.empty();
  }

  /** Reads the files of a machine. */
  ManifestFiles(CommandConsole console) {
    this.files = new ScenarioFiles(new TreeMap<>(), Optional.empty());
    this.onRead = (_, _) -> {};
    this.console = Optional.of(console);
  }

  /** Returns the text of a manifest or a template. */
  Optional<String> read(String path) {
    return orError(() ->
        console.isPresent()
            ? console.get().read(path).map(content -> FileText.of(path, content))
            : files.open(path, onRead));
  }

  /** Returns the bytes of a file for a secret or a config map. */
  Optional<byte[]> bytes(String path) {
    Optional<String> content =
        orError(() -> console.isPresent() ? console.get().read(path) : files.content(path));
    content.ifPresent(known -> onRead.accept(path, known));
    return content.map(FileContent::bytes);
  }

  private static Optional<String> orError(Supplier<Optional<String>> reading) {
    try {
      return reading.get();
    } catch (UncheckedIOException unreadable) {
      throw new KubectlException(unreadable.getMessage());
    }
  }

  /**
   * Reads all files of the scenario that a line names.
   *
   * @throws UncheckedIOException if one exists and cannot be read
   */
  void readAll(KubectlLine line) {
    OutputFormat.file(line).ifPresent(path -> files.open(path, onRead));
    for (String source : line.items("from-file")) {
      String path = source.substring(source.indexOf('=') + 1);
      files.content(path).ifPresent(content -> onRead.accept(path, content));
    }
    for (String path : line.items("filename")) {
      if (!path.equals("-") && files.open(path, onRead).isEmpty()) {
        list(path, line.flag("recursive")).forEach(file -> files.open(file, onRead));
      }
    }
  }

  /** Returns the objects of all files. Each document that cannot be used is an error of the run. */
  List<KubeManifest> manifests(KubectlRun run) {
    var found = new ArrayList<KubeManifest>();
    forEachItem(run.line(), (source, item) -> found.add(manifest(run, source, item)), run::fail);
    return found;
  }

  /**
   * Passes on each item of all files, with the name of its file.
   *
   * @param failed receives the errors after which kubectl continues
   */
  void forEachItem(
      KubectlLine line, BiConsumer<String, Object> action, Consumer<KubectlException> failed) {
    for (String path : line.items("filename")) {
      if (path.matches("https?://.*")) {
        throw KubectlException.lacking(
            "the simulation has no internet; "
                + (console.isPresent()
                    ? "paste the content of "
                        + path
                        + " into a file, or after `kubectl apply -f - <<EOF`"
                    : "download " + path + " and name the file"));
      }
      Optional<String> content =
          path.equals("-")
              ? orError(() -> Optional.of(FileText.of("STDIN", line.stdin())))
              : read(path);
      if (content.isPresent()) {
        parse(path.equals("-") ? "STDIN" : path, content.get(), action, failed);
      } else {
        list(path, line.flag("recursive"))
            .forEach(file -> parse(file, read(file).orElse(""), action, failed));
      }
    }
  }

  /** A directory with inline manifests is independent of the files beside the scenario. */
  private List<String> list(String directory, boolean recursive) {
    String prefix = (directory + "/").replaceAll("/+", "/").replaceFirst("^(\\./)+", "");
    Predicate<String> wanted =
        path ->
            path.startsWith(prefix)
                && path.matches(".*\\.(json|ya?ml)")
                && (recursive || path.indexOf('/', prefix.length()) < 0);
    List<String> known =
        console.isPresent()
            ? console.get().list(directory).stream().map(path -> prefix + path).toList()
            : List.copyOf(files.inline().keySet());
    List<String> inline = known.stream().filter(wanted).toList();
    if (!inline.isEmpty()) {
      return inline;
    } else if (console.isPresent() && !known.isEmpty()) {
      throw noManifests(directory);
    }
    var missing = new KubectlException("the path \"" + directory + "\" does not exist");
    try {
      Path root = files.directory().orElseThrow(() -> missing).resolve(prefix);
      try (Stream<Path> tree = Files.walk(root, recursive ? Integer.MAX_VALUE : 1)) {
        List<String> paths =
            tree.filter(Files::isRegularFile)
                .map(file ->
                    prefix
                        + root.relativize(file)
                            .toString()
                            .replace(root.getFileSystem().getSeparator(), "/"))
                .filter(wanted)
                .sorted()
                .toList();
        if (paths.isEmpty()) {
          throw noManifests(directory);
        }
        return paths;
      }
    } catch (IOException | UncheckedIOException | InvalidPathException unreadable) {
      throw missing;
    }
  }

  private static KubectlException noManifests(String directory) {
    return new KubectlException(
        "error reading [" + directory + "]: recognized file extensions are [.json .yaml .yml]");
  }

  private static void parse(
      String source,
      String content,
      BiConsumer<String, Object> action,
      Consumer<KubectlException> failed) {
    for (String document : content.split("(?m)^---[ \t]*(#.*)?\\R", -1)) {
      Object value;
      try {
        value = ManifestYaml.read(document);
      } catch (IllegalArgumentException malformed) {
        failed.accept(
            new KubectlException(
                "error parsing %s: error converting YAML to JSON: %s"
                    .formatted(source, malformed.getMessage())));
        return;
      }
      for (Object item :
          value instanceof Tree list
                  && list.text("kind").endsWith("List")
                  && list.get("items") instanceof List<?> items
              ? items
              : List.of(value)) {
        try {
          if (item != Tree.Null.NULL) {
            action.accept(source, item);
          }
        } catch (KubectlException unusable) {
          failed.accept(unusable);
        }
      }
    }
  }

  private static KubeManifest manifest(KubectlRun run, String source, Object value) {
    String invalid = "error validating \"" + source + "\": error validating data: ";
    if (!(value instanceof Tree object)) {
      throw new KubectlException(invalid + "invalid object to validate" + NO_VALIDATION);
    }
    List<String> unset =
        Stream.of("apiVersion", "kind")
            .filter(key -> object.text(key).isEmpty())
            .map(key -> key + " not set")
            .toList();
    if (!unset.isEmpty()) {
      throw new KubectlException(
          invalid + (unset.size() == 1 ? unset.getFirst() : unset) + NO_VALIDATION);
    }
    for (String map : List.of("labels", "annotations")) {
      object
          .tree("metadata." + map)
          .forEach((_, text) -> {
            if (text instanceof Number || text instanceof Boolean) {
              throw new KubectlException(
                  "unable to decode \"%s\": json: cannot unmarshal %s into Go struct field ObjectMeta.metadata.%s of type string"
                      .formatted(source, text instanceof Number ? "number" : "bool", map));
            }
          });
    }
    // kubectl also maps a kind in lower case, which the server then rejects.
    Predicate<ResourceName> matches =
        resource ->
            resource.apiVersion().equals(object.text("apiVersion"))
                && List.of(resource.kind(), resource.kind().toLowerCase(Locale.ROOT))
                    .contains(object.text("kind"));
    // The autoscaler of the first version is sent in the second, whose fields the server has.
    Optional<ApiView> view =
        Stream.of(ApiView.AUTOSCALER_V1).filter(one -> matches.test(one.resource())).findFirst();
    ObjectType kind =
        ObjectSelection.kind(
                run,
                view.<Predicate<ResourceName>>map(one -> one.kind().resource()::equals)
                    .orElse(matches))
            .orElseThrow(() ->
                new KubectlException(
                    "resource mapping not found for name: \"%s\" namespace: \"%s\" from \"%s\": no matches for kind \"%s\" in version \"%s\"\nensure CRDs are installed first"
                        .formatted(
                            object.name(),
                            object.namespace(),
                            source,
                            object.text("kind"),
                            object.text("apiVersion"))));
    String namespace = object.namespace().isEmpty() ? run.namespace() : object.namespace();
    if (kind.isNamespaced() && run.line().has("namespace") && !namespace.equals(run.namespace())) {
      throw new KubectlException(
          "the namespace from the provided object \"%s\" does not match the namespace \"%s\". You must pass '--namespace=%s' to perform this operation."
              .formatted(namespace, run.namespace(), namespace));
    }
    return new KubeManifest(
        source,
        kind,
        view.map(one -> kind.kind().typed(one.stored(object, Tree.EMPTY)))
            .orElse(object)
            .with("metadata.namespace", kind.isNamespaced() ? namespace : null));
  }
}
