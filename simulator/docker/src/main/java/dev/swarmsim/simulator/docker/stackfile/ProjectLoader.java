package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Sequence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds, reads and merges the files of a {@link Project}, as Docker Compose 5.5 does (compose-go).
 * An invalid project is an {@link IllegalArgumentException} with Compose's message, and an {@link
 * UnsupportedOperationException} names what is not simulated.
 *
 * @param files returns the text of a file, by a path that is relative if it lies in the working
 *     directory
 * @param variables the user's variables, to which those of {@code .env} are added
 */
public record ProjectLoader(
    Function<String, Optional<String>> files,
    String workingDirectory,
    Map<String, String> variables,
    Consumer<String> log) {
  private static final String NAME = "COMPOSE_PROJECT_NAME";
  private static final Pattern TAG = Pattern.compile("(?m)^[^#\\n]*[:-] +(!reset|!override)\\b");

  /**
   * Loads the named files, or else the default ones. If no project name is given, it comes from
   * {@code COMPOSE_PROJECT_NAME}, the files or their directory.
   */
  public Project load(List<String> names, String givenName) throws ComposeException {
    List<String> paths =
        names.isEmpty()
            ? find(workingDirectory)
            : names.stream().map(name -> FileTrees.resolve(workingDirectory, name)).toList();
    String directory = FileTrees.resolve(paths.getFirst(), "..");
    var values = new ProjectVariables(variables, log);
    values
        .parse(directory + "/.env", read(directory + "/.env").orElse(""))
        .forEach(variables::putIfAbsent);
    for (String variable : variables.keySet()) {
      if (variable.matches("COMPOSE_(FILE|PROFILES|COMPATIBILITY|.*ENV_FILES?|.*_ORPHANS)")) {
        throw new UnsupportedOperationException("the variable " + variable);
      }
    }
    String name = FileTrees.name(directory);
    List<Mapping> documents = new ArrayList<>();
    for (String path : paths) {
      documents.add(document(path));
      name =
          documents.getLast().has("name")
              ? values.substitute(documents.getLast().text("name"), "name")
              : name;
    }
    name = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_-]", "").replaceFirst("^[_-]+", "");
    name = givenName.isEmpty() ? variables.getOrDefault(NAME, name) : givenName;
    if (!name.matches("[a-z0-9][a-z0-9_-]*")) {
      throw new IllegalArgumentException(
          "invalid project name \"%s\": must consist only of lowercase alphanumeric characters, hyphens, and underscores as well as start with a letter or number"
              .formatted(name));
    }
    variables.put(NAME, name);
    ComposeValue merged = Mapping.empty(Place.NOWHERE);
    for (Mapping document : documents) {
      ComposeValue valid = ProjectKeys.read(document, "$", KeyPath.ROOT, values);
      merged = merge(merged, longForms(valid, KeyPath.ROOT), "");
    }
    var labels = new TreeMap<>(Map.of("project", name, "oneoff", "False", "version", "5.5.1"));
    labels.put("project.working_dir", directory);
    labels.put("project.config_files", String.join(",", paths));
    return new Project(
        name, new ProjectConverter(this, name, directory, (Mapping) merged).services(), labels);
  }

  /** Returns the default file of a directory or of its nearest parent, and its override file. */
  private List<String> find(String directory) {
    List<String> found = new ArrayList<>();
    for (String infix : List.of("", ".override")) {
      Stream.of("compose%s.yaml", "compose%s.yml", "docker-compose%s.yml", "docker-compose%s.yaml")
          .map(name -> FileTrees.resolve(directory, name.formatted(infix)))
          .filter(path -> (infix.isEmpty() || !found.isEmpty()) && read(path).isPresent())
          .findFirst()
          .ifPresent(found::add);
    }
    if (found.isEmpty() && Paths.directory(directory).isEmpty()) {
      throw new IllegalArgumentException("no configuration file provided: not found");
    }
    return found.isEmpty() ? find(Paths.directory(directory)) : found;
  }

  private Mapping document(String path) throws ComposeException {
    String missing =
        "compose file \"%1$s\" is invalid: open %1$s: no such file or directory".formatted(path);
    String text = read(path).orElseThrow(() -> new IllegalArgumentException(missing));
    Matcher tag = TAG.matcher(text);
    if (tag.find()) {
      throw new UnsupportedOperationException("the tag " + tag.group(1));
    }
    Mapping document = ComposeYaml.read(path, text);
    if (document.has("version")) {
      log.accept(
          path
              + ": the attribute `version` is obsolete, it will be ignored, please remove it to"
              + " avoid potential confusion");
    }
    return document;
  }

  Optional<String> read(String path) {
    return files.apply(relative(path));
  }

  /** Returns an absolute path as the user would write it. */
  String relative(String path) {
    String prefix = FileTrees.asDirectory(workingDirectory);
    return path.startsWith(prefix)
        ? path.substring(prefix.length())
        : path.equals(workingDirectory) ? "." : path;
  }

  private static ComposeValue longForms(ComposeValue value, KeyPath path) throws ComposeException {
    if (path.last().equals("extra_hosts")
        && value instanceof Sequence hosts
        && hosts.items().stream().anyMatch(host -> !ComposeValue.text(host).matches("[^=]+:.+"))) {
      throw new UnsupportedOperationException("an entry of extra_hosts that is not NAME:ADDRESS");
    }
    // depends_on has the same short and long forms as networks, and args the same as labels.
    String key = path.last().replace("depends_on", "networks").replace("args", "labels");
    boolean hasForms =
        (path.matches("*.*.*") && !key.matches("deploy")) || path.matches("services.*.build.*");
    ComposeValue form =
        hasForms && !ComposeValue.isNull(value) ? Canonical.longForm(key, value) : value;
    if (form instanceof Mapping mapping) {
      for (var entry : mapping.entries().entrySet()) {
        form =
            ((Mapping) form)
                .with(entry.getKey(), longForms(entry.getValue(), path.child(entry.getKey())));
      }
    }
    return form;
  }

  /**
   * Merges a value of a later file into that of an earlier one. Unlike in a stack, any later value
   * overrides, and a health check's {@code test} is replaced.
   */
  private static ComposeValue merge(ComposeValue base, ComposeValue over, String key) {
    if (base instanceof Mapping earlier && over instanceof Mapping later) {
      var merged = new LinkedHashMap<>(earlier.entries());
      later
          .entries()
          .forEach((name, value) -> merged.merge(name, value, (old, _) -> merge(old, value, name)));
      return new Mapping(merged, base.place());
    } else if (base instanceof Sequence earlier
        && over instanceof Sequence later
        && !key.matches("command|entrypoint|test")) {
      return new Sequence(
          Stream.concat(earlier.items().stream(), later.items().stream()).toList(), base.place());
    }
    return base instanceof Mapping && ComposeValue.isNull(over) ? base : over;
  }
}
