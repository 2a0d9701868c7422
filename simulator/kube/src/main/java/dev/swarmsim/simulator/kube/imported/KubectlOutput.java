package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.simulator.base.text.UnreadLines;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.kubectl.text.ManifestYaml;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.CharBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Splits the output of {@code kubectl get} into documents, and skips prompts and warnings. Of a
 * list, it holds the text of only one item at a time.
 */
public final class KubectlOutput {
  /** The fields that only events have. Each has several, so a damaged one is still recognized. */
  public static final List<String> EVENT_KEYS =
      List.of(
          "involvedObject",
          "regarding",
          "firstTimestamp",
          "deprecatedFirstTimestamp",
          "reportingComponent",
          "reportingController");

  /** Ten times what etcd stores of one object. */
  private static final int MAX_OBJECT_CHARACTERS = 16 << 20;

  private static final int MAX_ITEMS = 2_000_000;

  private static final Pattern API_VERSION =
      Pattern.compile("(?m)^\ufeff?(?:- )?apiVersion: |(?<!\\\\)\"apiVersion\"\\s*:");
  private static final Pattern CONTENT =
      Pattern.compile("(?m)^\ufeff?(?:- |  )?(?:metadata|items):|\"(?:metadata|items)\"\\s*:");
  private static final Pattern STORED =
      Pattern.compile("(?m)^ ++(?:uid|resourceVersion): |\"(?:uid|resourceVersion)\"\\s*:");
  private static final Pattern SELF_LINK = Pattern.compile("\"selfLink\": ?\"/api");
  private static final Pattern OTHER =
      Pattern.compile("gitVersion\"?:|\\{\"(?:read|at)\":|\\A\\s*+\\[]\\s*+\\z");
  private static final Pattern JSON_START =
      Pattern.compile("[ \t]*+(\\{\\s*+(\"|\\z)|\\[\\s*+(\\{|]|\\z))");
  private static final Pattern YAML_KEY =
      Pattern.compile("(?!error:)[a-z][A-Za-z]*:( .*)?", Pattern.DOTALL);
  private static final int LOOKAHEAD = 200;

  private final Reader input;
  private final Runnable eachItem;

  /** Present if the events are read, and nothing else. */
  private final Optional<Consumer<Tree>> events;

  /** Present if only what it returns is kept of each item of a list. */
  private Optional<UnaryOperator<Tree>> reduce = Optional.empty();

  private boolean hasEvent;

  private final UnreadLines unread = new UnreadLines();

  private final SharedTrees json = new SharedTrees();
  private final List<Tree> documents = new ArrayList<>();
  private final char[] buffer = new char[1 << 14];
  private int position;
  private int end;
  private long line = 1;
  private long documentLine;
  private int count;

  // The present document without its items, its present item, and those before it.
  private final StringBuilder rest = new StringBuilder();
  private final StringBuilder item = new StringBuilder();
  private final List<Object> items = new ArrayList<>();
  private final Set<String> yamlKeys = new TreeSet<>();
  private boolean inYamlItems;

  /** What begins an item of the present YAML list; empty before the first. */
  private String dash = "";

  private KubectlOutput(Reader input, Runnable eachItem, Optional<Consumer<Tree>> events) {
    this.events = events;
    this.input = input;
    this.eachItem = eachItem;
  }

  /** Returns whether a text has objects of Kubernetes, which may be manifests. */
  public static boolean isIn(String text) {
    return API_VERSION.matcher(text).find() && CONTENT.matcher(text).find();
  }

  /** Returns whether a text has objects that come from an API server. */
  public static boolean hasStoredObjects(String text) {
    return SELF_LINK.matcher(text).find()
        || (CONTENT.matcher(text).find() && STORED.matcher(text).find());
  }

  /** Returns whether a file that begins with this text is worth reading. */
  public static boolean mayBeIn(String head) {
    return Stream.of(API_VERSION, CONTENT, SELF_LINK, OTHER)
        .anyMatch(sign -> sign.matcher(head).find());
  }

  /**
   * Returns the documents of a text. An array becomes a {@code List}. Of the events in a list, only
   * the first is kept.
   *
   * @param eachItem called for each document and each item of a list
   * @throws ImportException if it is malformed; the message quotes none of it
   */
  public static List<Tree> read(Reader input, Runnable eachItem) {
    return new KubectlOutput(input, eachItem, Optional.empty()).documents();
  }

  /** Like {@link #read}, but it keeps only a reduced form of each item of a list. */
  public static List<Tree> readReduced(
      Reader input, UnaryOperator<Tree> reduce, Runnable eachItem) {
    var output = new KubectlOutput(input, eachItem, Optional.empty());
    output.reduce = Optional.of(reduce);
    return output.documents();
  }

  private List<Tree> documents() {
    try {
      split();
      return documents;
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    } catch (ImportException tooLarge) {
      throw tooLarge;
    } catch (JsonException | IllegalArgumentException malformed) {
      throw new ImportException(
          "the JSON or YAML that begins in line %s is damaged or cut off; save it again"
              .formatted(documentLine));
    }
  }

  /**
   * Passes on the events of a text, and holds none of its objects.
   *
   * @return the lines that are malformed, or belong to no document
   */
  public static UnreadLines readEvents(Reader input, Consumer<Tree> events) {
    var output = new KubectlOutput(input, () -> {}, Optional.of(events));
    try {
      output.split();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    } catch (ImportException tooLarge) {
      throw tooLarge;
    } catch (JsonException | IllegalArgumentException malformed) {
      output.unread.addRest(output.line);
    }
    return output.unread;
  }

  /** What is not kept must not enter the shared trees either. */
  private Object parse(String text) {
    boolean dropped =
        events.isPresent()
            || reduce.isPresent()
            || text.contains("\"involvedObject\":")
            || text.contains("\"regarding\":");
    return (dropped ? new SharedTrees() : json).parse(text);
  }

  /** Passes on an event, and returns whether a value is of no further use. */
  private boolean consume(Object value) {
    Object inner = unwrapped(value);
    if (isEvent(inner)) {
      events.ifPresent(consumer -> consumer.accept((Tree) inner));
      return true;
    } else if (inner instanceof Tree part && EVENT_KEYS.stream().anyMatch(part::has)) {
      unread.addDamaged(line - 1);
    }
    return events.isPresent();
  }

  /** {@code kubectl get --watch --output-watch-events} wraps each object. */
  private static Object unwrapped(Object value) {
    return value instanceof Tree wrapper && wrapper.has("object") ? wrapper.get("object") : value;
  }

  private static boolean isEvent(Object value) {
    return value instanceof Tree event && (event.has("involvedObject") || event.has("regarding"));
  }

  /** Buffers some characters, as far as the input has them; returns whether any is left. */
  private boolean fill(int needed) throws IOException {
    if (end - position < needed) {
      System.arraycopy(buffer, position, buffer, 0, end - position);
      end -= position;
      position = 0;
      for (int read = 0; read >= 0 && end < needed; end += Math.max(0, read)) {
        read = input.read(buffer, end, buffer.length - end);
      }
    }
    return position < end;
  }

  private String readLine() throws IOException {
    var text = new StringBuilder();
    while (fill(1) && buffer[position++] != '\n') {
      requireSmall(text.append(buffer[position - 1]));
    }
    line++;
    return text.toString().replace("\r", "");
  }

  private void requireSmall(StringBuilder text) {
    if (text.length() > MAX_OBJECT_CHARACTERS) {
      throw new ImportException(
          "the text at line %s is larger than 16 MiB, swarmsim's limit for one object"
              .formatted(line));
    }
  }

  private void split() throws IOException {
    boolean inLogs = false;
    while (fill(LOOKAHEAD)) {
      if (buffer[position] == '\ufeff') {
        // Files that were joined have their byte order marks within the text.
        position++;
      } else if (inLogs) {
        inLogs = !readLine().contains("==== END logs for ");
      } else if ((rest.isEmpty() || buffer[position] != ' ')
          && JSON_START.matcher(CharBuffer.wrap(buffer, position, end - position)).lookingAt()) {
        endYaml();
        readJson();
      } else {
        String text = readLine();
        // kubectl cluster-info dump has the logs of containers between its lists.
        inLogs = text.startsWith("==== START logs for ");
        addYaml(text);
      }
    }
    endYaml();
  }

  private void addYaml(String text) {
    if (rest.isEmpty() && text.matches("- (apiVersion|kind|metadata):.*")) {
      addYaml("kind: List");
      addYaml("items:");
    }
    if (!rest.isEmpty() && (text.isEmpty() || text.startsWith(" ") || text.startsWith("- "))) {
      if (inYamlItems
          && (dash.isEmpty() ? text.stripLeading().startsWith("- ") : text.startsWith(dash))) {
        dash = text.substring(0, text.indexOf('-') + 2);
        endYamlItem();
      }
      requireSmall((dash.isEmpty() ? rest : item).append(text).append('\n'));
    } else if (YAML_KEY.matcher(text).matches()) {
      String key = text.substring(0, text.indexOf(':'));
      // The outputs of two commands follow each other without a separator, so a key repeats.
      if (yamlKeys.contains(key)) {
        endYaml();
      }
      documentLine = rest.isEmpty() ? line - 1 : documentLine;
      yamlKeys.add(key);
      requireSmall(rest.append(text).append('\n'));
      inYamlItems = text.strip().equals("items:");
      dash = "";
    } else if (!text.startsWith("#")) {
      endYaml();
      // An indented line that belongs to no document remains after tail, for example.
      if (text.startsWith("  ") && text.contains(":")) {
        unread.addDamaged(line - 1);
      } else if (!text.isBlank() && !text.startsWith("---") && !text.startsWith("==== START")) {
        unread.addUnrelated(line - 1);
      }
    }
  }

  /** The way through JSON lets equal parts share their memory. */
  private Object yaml(StringBuilder text) {
    Object value;
    try {
      value = ManifestYaml.read(text.toString());
    } catch (IllegalArgumentException malformed) {
      // Scrubbing leaves values such as ***HIDDEN***, which YAML takes for an alias.
      value = ManifestYaml.read(text.toString().replaceAll("(?m)(?<=[:-] )\\*\\*[^'\n]*$", "'$0'"));
    }
    return parse(TreeJson.of(value));
  }

  private void endYamlItem() {
    if (!item.isEmpty()) {
      ((List<?>) yaml(item)).forEach(this::addItem);
    }
  }

  private void endYaml() {
    if (!rest.isEmpty()) {
      endYamlItem();
      // kubectl prints the kind and the metadata after the items.
      if (!items.isEmpty() && !yamlKeys.contains("kind") && !yamlKeys.contains("metadata")) {
        throw new IllegalArgumentException("a list without its end");
      }
      yamlKeys.clear();
      endDocument(yaml(rest));
    }
  }

  private void readJson() throws IOException {
    documentLine = line;
    StringBuilder target = rest;
    int depth = 0;
    int listDepth = -1;
    while ((depth > 0 || rest.isEmpty()) && fill(1)) {
      char next = buffer[position++];
      if (next <= ' ') {
        line += next == '\n' ? 1 : 0;
        continue;
      }
      if (depth == listDepth && (next == ',' || next == ']')) {
        if (!item.isEmpty()) {
          addItem(parse(item.toString()));
        }
        if (next == ',') {
          continue;
        }
        target = rest;
        listDepth = -1;
      }
      requireSmall(target.append(next));
      switch (next) {
        case '"' -> copyString(target);
        case '{', '[' -> depth++;
        case '}', ']' -> depth--;
        default -> {}
      }
      String opening = "\"items\":[";
      if (next == '['
          && (depth == 1
              || (depth == 2 && rest.indexOf(opening, rest.length() - opening.length()) >= 0))) {
        listDepth = depth;
        target = item;
      }
    }
    Object document = parse(rest.toString());
    endDocument(document instanceof List<?> ? Tree.of("kind", "List") : document);
  }

  private void copyString(StringBuilder target) throws IOException {
    boolean escaped = false;
    boolean closed = false;
    while (!closed && fill(1)) {
      int start = position;
      while (!closed && position < end) {
        char next = buffer[position++];
        closed = next == '"' && !escaped;
        escaped = next == '\\' && !escaped;
      }
      requireSmall(target.append(buffer, start, position - start));
    }
  }

  private void addItem(Object value) {
    item.setLength(0);
    if (reduce.isPresent() && value instanceof Tree object) {
      items.add(reduce.get().apply(object));
      countItem();
    } else if (!consume(value) || items.isEmpty()) {
      // One item stays, so that the list does not look empty.
      items.add(value);
      countItem();
    }
  }

  private void endDocument(Object document) {
    if (!isEvent(unwrapped(document)) && rest.indexOf("involvedObject") >= 0) {
      // These events are not the items of a list.
      unread.addDamaged(documentLine);
    }
    boolean consumed = consume(document);
    if (document instanceof Tree tree && !(consumed && hasEvent)) {
      documents.add(items.isEmpty() ? tree : tree.put("items", items));
      countItem();
    }
    hasEvent |= consumed;
    rest.setLength(0);
    items.clear();
  }

  private void countItem() {
    eachItem.run();
    if (++count > MAX_ITEMS) {
      throw new ImportException(
          "it has more than 2,000,000 objects, swarmsim's limit; save fewer namespaces");
    }
  }
}
