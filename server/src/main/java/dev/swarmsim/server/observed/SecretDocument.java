package dev.swarmsim.server.observed;

import dev.swarmsim.simulator.base.text.SecretRules;
import dev.swarmsim.simulator.scenario.yaml.input.YamlParsers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Replaces the secret values in one text of YAML or JSON, and keeps its layout. */
final class SecretDocument {

  private static final Pattern MAPPING_START =
      Pattern.compile("(?:\\s|#.*|---|- )*+(?:[{\\[]|[\\w\"'./-]++:\\s)");

  /** A line of a stack file or a manifest. */
  private static final Pattern KNOWN_KEY =
      Pattern.compile(
          "(?m)^[ \\t{-]*+(\"?)(services|apiVersion|kind|image|environment)(\":|:(?!\\S))");

  private static final Pattern HERE_DOCUMENT = Pattern.compile("<<-?[ '\"]*+\\w");

  static final LoadSettings SETTINGS =
      LoadSettings.builder()
          .setMaxAliasesForCollections(Integer.MAX_VALUE)
          .setCodePointLimit(Integer.MAX_VALUE)
          .build();

  /** What a node is a part of. */
  enum SecretScope {
    PUBLIC,
    SECRET,
    DATA,
    STRING_DATA,
    BINARY_DATA,
    STACK_SECRETS,
    POD_VARIABLES,
    VARIABLES,
    COMMAND,
    LABELS
  }

  private final SecretText secrets;
  private final SecretPlaceholders placeholders;
  private final String text;
  private final List<String> secretFiles = new ArrayList<>();
  private final Map<Integer, ScalarNode> scalarsByStart = new TreeMap<>();
  private final IdentityHashMap<Node, String> replacements = new IdentityHashMap<>();

  /** For each word of a command that is a list, the words before it. */
  private final IdentityHashMap<Node, String> beginnings = new IdentityHashMap<>();

  /** Aliases can lead to a node many times, and in a cycle. */
  private final Set<List<Object>> visited = new HashSet<>();

  SecretDocument(SecretText secrets, String text) {
    this.secrets = secrets;
    this.placeholders = secrets.placeholders();
    this.text = text;
  }

  /** Hides the secrets in a text that may or may not be YAML. */
  static String hideAny(SecretText secrets, String text) {
    boolean hasSecret = SecretRules.SECRET_MANIFEST.matcher(text).find();
    var document = new SecretDocument(secrets, text);
    if (isMapping(text) && document.read(SecretScope.PUBLIC)) {
      return document.rewritten();
    } else if (document.isRecordedManifest()) {
      return document.hideParts();
    }
    return hasSecret ? secrets.placeholders().of(text) : secrets.inText(text);
  }

  /** Returns whether a text begins like a mapping or a list. */
  static boolean isMapping(String text) {
    return MAPPING_START.matcher(text).lookingAt();
  }

  /** Hides the secrets in a manifest, a patch or a stack file. */
  String hide(SecretScope scope) {
    if (read(scope)) {
      return rewritten();
    } else if (scope == SecretScope.PUBLIC && isRecordedManifest()) {
      return hideParts();
    }
    return scope == SecretScope.SECRET || SecretRules.SUSPECT.matcher(text).find()
        ? placeholders.of(text)
        : text;
  }

  /** Returns whether a recording gets a stack file or a manifest, and no script that has one. */
  private boolean isRecordedManifest() {
    return placeholders.isForRecording()
        && KNOWN_KEY.matcher(text).find()
        && (isMapping(text) || !HERE_DOCUMENT.matcher(text).find());
  }

  /** Hides each document of a broken file by itself, since kubectl applies the intact ones. */
  private String hideParts() {
    var hidden = new StringBuilder();
    for (String part : text.split("(?m)^(?=---)", -1)) {
      var document = new SecretDocument(secrets, part);
      hidden.append(
          document.read(SecretScope.PUBLIC)
              ? document.rewritten()
              : secrets.inBrokenDocument(part));
    }
    return hidden.toString();
  }

  /** Returns the paths that a stack file gives for its secrets, after {@link #hide}. */
  List<String> secretFiles() {
    return secretFiles;
  }

  /** Finds the replacements, and returns whether all documents are mappings, lists or empty. */
  private boolean read(SecretScope scope) {
    // JSON may be indented with tabs, and YAML may not.
    String yaml = text.stripLeading().startsWith("{") ? text.replace('\t', ' ') : text;
    try {
      Iterable<Node> documents = () -> YamlParsers.documents(SETTINGS, yaml);
      for (Node root : documents) {
        if (root instanceof ScalarNode && !value(root).isEmpty()) {
          return false;
        }
        visit(root, "", scope);
      }
      return true;
    } catch (YamlEngineException | StackOverflowError malformed) {
      return false;
    }
  }

  /** Visits a node. Its name is its key, or in a list the flag before it. */
  private void visit(Node node, String name, SecretScope scope) {
    if (!visited.add(List.of(node, name, scope))) {
      return;
    }
    if (node instanceof MappingNode mapping) {
      // A service may have the name of a field, such as "test".
      visitMapping(mapping, name, scope == SecretScope.COMMAND ? SecretScope.PUBLIC : scope);
    } else if (node instanceof SequenceNode list) {
      String previous = "";
      var beginning = new StringBuilder();
      for (Node item : list.getValue()) {
        if (scope == SecretScope.COMMAND) {
          beginnings.put(item, beginning.toString());
          beginning.append(value(item)).append(' ');
        }
        visit(item, previous.matches("-[\\w-]+|CMD-SHELL") ? previous : "", scope);
        previous = value(item);
      }
    } else if (node instanceof ScalarNode scalar && !value(scalar).isEmpty()) {
      scalarsByStart.put(scalar.getStartMark().orElseThrow().getIndex(), scalar);
      // Null deletes a key in a patch.
      boolean isSyntax =
          name.equals("$patch") || (scalar.isPlain() && value(scalar).matches("null|~"));
      String hidden = isSyntax ? value(scalar) : hideScalar(scalar, name, scope);
      if (!hidden.equals(value(scalar))) {
        replacements.put(scalar, hidden);
      }
    }
  }

  private void visitMapping(MappingNode mapping, String name, SecretScope outer) {
    var fields = new HashMap<String, String>();
    mapping
        .getValue()
        .forEach(entry -> fields.put(value(entry.getKeyNode()), value(entry.getValueNode())));
    // A merge key may supply the kind.
    String kind =
        fields.getOrDefault(
            "kind",
            fields.containsKey("<<") && SecretRules.SECRET_MANIFEST.matcher(text).find()
                ? "Secret"
                : "");
    boolean isSecret = kind.matches("(?i)secret(list)?") || fields.containsKey("stringData");
    SecretScope scope = outer == SecretScope.PUBLIC && isSecret ? SecretScope.SECRET : outer;
    for (NodeTuple entry : mapping.getValue()) {
      String key = value(entry.getKeyNode());
      visit(entry.getKeyNode(), "", SecretScope.PUBLIC);
      if (key.equals("value") && fields.containsKey("op")) {
        visitPatchValue(entry.getValueNode(), fields.getOrDefault("path", ""), scope);
      } else if (name.equals("metadata") && key.equals("labels")) {
        // Kubernetes' selectors need them.
        visit(entry.getValueNode(), key, scope);
      } else {
        visit(
            entry.getValueNode(),
            key.equals("value") ? fields.getOrDefault("name", key) : key,
            inner(scope, key));
      }
    }
  }

  private void visitPatchValue(Node value, String path, SecretScope outer) {
    // The path of a variable has its index and not its name, so it may be a password.
    SecretScope scope = path.matches(".*/env/\\d+/value") ? SecretScope.STRING_DATA : outer;
    for (String key : path.split("/", -1)) {
      scope = inner(scope, key);
    }
    visit(value, path.substring(path.lastIndexOf('/') + 1), scope);
  }

  private static SecretScope inner(SecretScope scope, String key) {
    return switch (scope + " " + key) {
      case "SECRET data", "SECRET Data" -> SecretScope.DATA;
      case "SECRET stringData" -> SecretScope.STRING_DATA;
      case "PUBLIC binaryData" -> SecretScope.BINARY_DATA;
      case "PUBLIC secrets" -> SecretScope.STACK_SECRETS;
      case "PUBLIC env", "PUBLIC httpHeaders" -> SecretScope.POD_VARIABLES;
      case "PUBLIC environment", "PUBLIC Env", "POD_VARIABLES value" -> SecretScope.VARIABLES;
      case "PUBLIC command",
          "PUBLIC args",
          "PUBLIC entrypoint",
          "PUBLIC test",
          "PUBLIC Command",
          "PUBLIC Args",
          "PUBLIC Entrypoint",
          "PUBLIC Cmd",
          "PUBLIC Test" ->
          SecretScope.COMMAND;
      case "PUBLIC labels", "PUBLIC Labels", "PUBLIC annotations" -> SecretScope.LABELS;
      default -> scope;
    };
  }

  private String hideScalar(ScalarNode scalar, String name, SecretScope scope) {
    String hidden = hideValue(name, value(scalar), scope);
    if (scope == SecretScope.COMMAND) {
      return secrets.inWords(secrets.inLogins(beginnings.getOrDefault(scalar, ""), hidden));
    } else if (scope != SecretScope.LABELS) {
      return hidden;
    }

    // In a list, a label begins with its name.
    int start = name.isEmpty() ? hidden.indexOf('=') + 1 : 0;
    String prefix = hidden.substring(0, start);
    return prefix + secrets.ofLabel(name + prefix, hidden.substring(start));
  }

  private String hideValue(String name, String value, SecretScope scope) {
    boolean isPassword = !name.startsWith("-") && secrets.isPasswordName(name);
    if (scope == SecretScope.DATA || (scope == SecretScope.BINARY_DATA && isPassword)) {
      return placeholders.ofBase64(name, value);
    } else if (placeholders.isForRecording()
        && (scope == SecretScope.BINARY_DATA || name.equals("Data"))) {
      return secrets.inBase64(value);
    } else if (scope == SecretScope.STRING_DATA) {
      return placeholders.ofKey(name, value);
    } else if (scope == SecretScope.STACK_SECRETS && name.equals("file")) {
      secretFiles.add(value);
      return value;
    } else if (name.endsWith("last-applied-configuration")) {
      return new SecretDocument(secrets, value)
          .hide(scope == SecretScope.LABELS ? SecretScope.PUBLIC : scope);
    } else if (isPassword) {
      return secrets.ofPassword(value);
    } else if (name.matches("[^-].*") && value.contains("\n")) {
      return hideAny(secrets, value);
    }
    boolean isVariable =
        scope == SecretScope.VARIABLES || name.matches("[A-Z][A-Z0-9]*_[A-Z0-9_]+");
    String hidden =
        secrets.inWord(
            isVariable && name.isEmpty() ? "--env" : name, value, rest -> hideAny(secrets, rest));
    return isVariable && !name.isEmpty() ? secrets.ofVariable(name, hidden) : hidden;
  }

  private static String value(Node node) {
    return node instanceof ScalarNode scalar ? scalar.getValue() : "";
  }

  /**
   * Returns the new source of a scalar. A block of several lines stays one if it keeps its lines.
   */
  private String replaced(ScalarNode scalar, String source) {
    String[] before = scalar.getValue().split("\n", -1);
    String[] after = replacements.get(scalar).split("\n", -1);
    if (source.matches("\\|[-+]?\n[^\r]*") && after.length > 1 && after.length == before.length) {
      String[] lines = source.split("\n", -1);
      for (int i = 0; i < after.length; i++) {
        String line = lines[i + 1];
        lines[i + 1] = line.substring(0, line.length() - before[i].length()) + after[i];
      }
      return String.join("\n", lines);
    }
    return YamlValues.source(scalar, replacements.get(scalar), source);
  }

  private String rewritten() {
    // The parser's positions count code points.
    int[] points = text.codePoints().toArray();
    boolean hasSecret = SecretRules.SECRET_MANIFEST.matcher(text).find();
    var result = new StringBuilder();
    int end = 0;
    for (ScalarNode scalar : scalarsByStart.values()) {
      int start = scalar.getStartMark().orElseThrow().getIndex();
      result.append(hideComments(new String(points, end, start - end), hasSecret));
      end = scalar.getEndMark().orElseThrow().getIndex();
      String source = new String(points, start, end - start);
      String shown = replacements.containsKey(scalar) ? replaced(scalar, source) : source;
      if (!shown.equals(source) && !source.contains(scalar.getValue())) {
        placeholders.noteSpelling(source, shown);
      }
      result.append(shown);
    }
    return result + hideComments(new String(points, end, points.length - end), hasSecret);
  }

  /**
   * Hides comments in the text between two scalars. Beside a secret, they often have its decoded
   * value.
   */
  private String hideComments(String between, boolean hasSecret) {
    if (hasSecret
        && (!replacements.isEmpty() || SecretRules.SECRET_MANIFEST.matcher(between).find())) {
      return between.replaceAll(" *#.*", "");
    }
    return between.contains("#") ? secrets.inText(between) : between;
  }
}
