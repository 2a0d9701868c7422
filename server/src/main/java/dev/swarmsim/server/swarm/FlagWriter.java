package dev.swarmsim.server.swarm;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.base.text.GoDuration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Writes docker's flags for the fields in which a request differs from the stored object, or from
 * the defaults. Each method takes its field out, and the fields that remain are the omissions. As
 * in Go, a missing field equals its zero value.
 */
final class FlagWriter {
  private static final Set<Object> ZEROS =
      Set.of("", 0L, 0.0, 0.0f, false, List.of(), Tree.Null.NULL);

  /** Lists in which an added item replaces the one with its key. */
  private static final Set<String> KEYED =
      Set.of("env", "label", "container-label", "mount", "sysctl", "ulimit");

  /** An item of a list: the value of the flag that removes it, and of the flag that adds it. */
  record ListValue(String key, String text) {
    static ListValue of(String text) {
      return new ListValue(text, text);
    }

    static ListValue ofPair(String text) {
      return new ListValue(text.split("=", 2)[0], text);
    }
  }

  private final String prefix;
  private final boolean updates;
  private final List<String> words;
  private final List<FlagWriter> parts = new ArrayList<>();
  private final List<String> omitted = new ArrayList<>();
  private Tree before;
  private Tree after;

  private FlagWriter(String prefix, boolean updates, List<String> words, Tree before, Tree after) {
    this.prefix = prefix;
    this.updates = updates;
    this.words = words;
    this.before = before;
    this.after = after;
  }

  static FlagWriter creating(Tree defaults, Tree requested) {
    return new FlagWriter("", false, new ArrayList<>(), defaults, requested);
  }

  /** Returns a writer whose lists have flags that end in {@code -add} and {@code -rm}. */
  static FlagWriter updating(Tree stored, Tree requested) {
    return new FlagWriter("", true, new ArrayList<>(), stored, requested);
  }

  boolean updates() {
    return updates;
  }

  List<String> words() {
    return words;
  }

  /** Returns the fields of the request that have not been taken out. */
  Tree requested() {
    return after;
  }

  boolean changes(String path) {
    return !differences(path, before.at(path), after.at(path)).isEmpty();
  }

  /** Takes out fields that need no flag. */
  void skip(String... paths) {
    for (String path : paths) {
      before = before.without(path);
      after = after.without(path);
    }
  }

  /** Takes out a field if it has the value that the command sends without a flag. */
  void skipDefault(String path, Object value) {
    if (value.equals(after.at(path))) {
      skip(path);
    }
  }

  /** Takes out a field, and returns its text. */
  String take(String path) {
    Object value = after.at(path);
    skip(path);
    return value == null || value == Tree.Null.NULL ? "" : value.toString();
  }

  List<String> takeAll(String path) {
    List<String> texts = texts(after.at(path));
    skip(path);
    return texts;
  }

  /** Takes out an object, and returns a writer that adds its flags to the same line. */
  FlagWriter part(String path) {
    parts.add(
        new FlagWriter(prefix + path + ".", updates, words, before.tree(path), after.tree(path)));
    skip(path);
    return parts.getLast();
  }

  /** Like {@link #part}, for an object that its flags replace as a whole. */
  FlagWriter wholePart(String path) {
    FlagWriter whole = item(path, changes(path) ? after.tree(path) : Tree.EMPTY, words);
    skip(path);
    return whole;
  }

  /** Returns a writer for an object whose remaining fields count as omissions of this one. */
  FlagWriter item(String path, Tree item, List<String> output) {
    parts.add(new FlagWriter(prefix + path + ".", false, output, Tree.EMPTY, item));
    return parts.getLast();
  }

  void omit(String what) {
    omitted.add(what);
  }

  void add(String flag, String value) {
    words.addAll(
        value.startsWith("-") ? List.of("--" + flag + "=" + value) : List.of("--" + flag, value));
  }

  void text(String path, String flag) {
    value(path, flag, () -> take(path));
  }

  void number(String path, String flag) {
    number(path, flag, Long::toString);
  }

  void number(String path, String flag, LongFunction<String> format) {
    value(path, flag, () -> format.apply(after.number(path)));
  }

  void duration(String path, String flag) {
    number(path, flag, GoDuration::format);
  }

  /** Writes a list of words as one value, which docker splits again. */
  void commandLine(String path, String flag) {
    value(path, flag, () -> FlagValues.commandLine(after.texts(path)));
  }

  private void value(String path, String flag, Supplier<String> text) {
    if (changes(path)) {
      add(flag, text.get());
    }
    skip(path);
  }

  void toggle(String path, String flag) {
    if (changes(path)) {
      words.add("--" + flag + (after.flag(path) ? "" : "=false"));
    }
    skip(path);
  }

  /** Writes a map, or a list of {@code NAME=VALUE}. */
  void pairs(String path, String flag) {
    list(path, flag, ListValue::ofPair);
  }

  void list(String path, String flag) {
    list(path, flag, ListValue::of);
  }

  void list(String path, String flag, Function<String, ListValue> format) {
    List<ListValue> old = texts(before.at(path)).stream().map(format).toList();
    edit(flag, old, takeAll(path).stream().map(format).toList());
  }

  /** Writes a list of objects. The format takes out the fields of each. */
  void objects(String path, String flag, Function<FlagWriter, ListValue> format) {
    var old = new ArrayList<ListValue>();
    for (Tree item : before.trees(path)) {
      old.add(format.apply(creating(Tree.EMPTY, item)));
    }
    var requested = new ArrayList<ListValue>();
    for (Tree item : after.trees(path)) {
      requested.add(format.apply(item(path, item, new ArrayList<>())));
    }
    edit(flag, old, requested);
    skip(path);
  }

  private void edit(String flag, List<ListValue> old, List<ListValue> requested) {
    // Only the order of preferences has a meaning.
    boolean rewrites = flag.equals("placement-pref") && !old.equals(requested);
    var removed = new LinkedHashSet<String>();
    for (ListValue item : old) {
      if (rewrites || !requested.contains(item)) {
        removed.add(item.key());
      }
    }
    if (KEYED.contains(flag)) {
      requested.forEach(item -> removed.remove(item.key()));
    }
    removed.forEach(key -> add(flag + "-rm", key));
    for (ListValue item : requested) {
      if (!old.contains(item) || removed.contains(item.key())) {
        add(updates ? flag + "-add" : flag, item.text());
      }
    }
  }

  private static List<String> texts(Object value) {
    return switch (value) {
      case Tree map -> map.keys().stream().map(key -> key + "=" + map.value(key)).toList();
      case List<?> items -> items.stream().map(Object::toString).toList();
      case String single -> List.of(single);
      case null, default -> List.of();
    };
  }

  /** Returns a noun phrase for each field that remains, here and in all parts. */
  List<String> omissions() {
    var all = new LinkedHashSet<>(omitted);
    for (String path : differences("", before, after)) {
      all.add("the field " + prefix + path.substring(1));
    }
    parts.forEach(part -> all.addAll(part.omissions()));
    return List.copyOf(all);
  }

  private static List<String> differences(String path, Object old, Object requested) {
    if (!(old instanceof Tree) && !(requested instanceof Tree)) {
      boolean same = Objects.equals(old, requested) || (isZero(old) && isZero(requested));
      return same ? List.of() : List.of(path);
    }
    Tree one = old instanceof Tree tree ? tree : Tree.EMPTY;
    Tree other = requested instanceof Tree tree ? tree : Tree.EMPTY;
    var paths = new ArrayList<String>();
    for (String key : one.putAll(other).keys()) {
      // Fields begin with a capital letter. Any other key is an entry of a map, even without a
      // value.
      boolean isEntry = !key.matches("[A-Z].*") && (one.get(key) == null || other.get(key) == null);
      String inner = path + "." + key;
      paths.addAll(isEntry ? List.of(inner) : differences(inner, one.get(key), other.get(key)));
    }
    return paths;
  }

  private static boolean isZero(Object value) {
    return value == null || ZEROS.contains(value);
  }
}
