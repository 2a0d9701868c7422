package dev.swarmsim.simulator.base.template;

import dev.swarmsim.simulator.base.text.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Template functions: Go's built-in ones and those that docker adds. */
final class Functions {
  private static final Pattern WORD_START = Pattern.compile("(?<![\\p{L}\\d_'])\\p{L}");

  static final Map<String, TemplateFunction> OF_VALUES = new TreeMap<>();
  static final Map<String, TemplateFunction> OF_HEADINGS = new TreeMap<>();

  /** For the templates in a service spec: Go's own functions, and a different {@code join}. */
  static final Map<String, TemplateFunction> OF_SWARMKIT = new TreeMap<>();

  /** Go's own functions, and {@code base64decode}. */
  static final Map<String, TemplateFunction> OF_KUBECTL = new TreeMap<>();

  static {
    OF_VALUES.put("and", arguments -> firstThat(arguments, false));
    OF_VALUES.put("or", arguments -> firstThat(arguments, true));
    OF_VALUES.put("not", arguments -> !GoText.isTrue(only(arguments)));
    OF_VALUES.put("len", Functions::length);
    OF_VALUES.put("index", arguments -> index(arguments, true));
    OF_VALUES.put("slice", Functions::slice);
    OF_VALUES.put("print", Functions::print);
    OF_VALUES.put("println", arguments -> joined(arguments, all(arguments), " ") + "\n");
    OF_VALUES.put(
        "printf",
        arguments ->
            Printf.of(
                text(arguments, 0),
                all(arguments).subList(1, arguments.count()),
                arguments.budget()));
    Comparisons.addTo(OF_VALUES);
    OF_KUBECTL.putAll(OF_VALUES);
    OF_KUBECTL.put("index", arguments -> index(arguments, false));
    OF_KUBECTL.put("base64decode", Functions::base64Decode);
    OF_SWARMKIT.putAll(OF_VALUES);
    OF_SWARMKIT.put("join", Functions::joinArguments);
    OF_VALUES.put("json", arguments -> arguments.budget().counted(json(only(arguments))));
    OF_VALUES.put("lower", arguments -> onlyText(arguments).toLowerCase(Locale.ROOT));
    OF_VALUES.put("upper", arguments -> onlyText(arguments).toUpperCase(Locale.ROOT));
    OF_VALUES.put("title", arguments -> title(onlyText(arguments)));
    OF_VALUES.put("split", Functions::split);
    OF_VALUES.put("join", Functions::join);
    OF_VALUES.put("pad", Functions::pad);
    OF_VALUES.put("truncate", Functions::truncate);
    OF_HEADINGS.putAll(OF_VALUES);
    for (String looks : List.of("json", "lower", "upper", "title", "truncate", "slice")) {
      OF_HEADINGS.put(looks, arguments -> arguments.get(0));
    }
  }

  private Functions() {}

  private static Object only(Arguments arguments) {
    arguments.expect(1);
    return arguments.get(0);
  }

  private static String onlyText(Arguments arguments) {
    arguments.expect(1);
    return text(arguments, 0);
  }

  private static String text(Arguments arguments, int index) {
    if (index < arguments.count() && arguments.get(index) instanceof String text) {
      return text;
    }
    throw arguments.fail(
        "wrong type for value; expected string; got "
            + (index < arguments.count() ? GoText.type(arguments.get(index)) : "nothing"));
  }

  private static int number(Arguments arguments, int index) {
    if (index < arguments.count() && arguments.get(index) instanceof Number number) {
      return Math.clamp(number.longValue(), Integer.MIN_VALUE, Integer.MAX_VALUE);
    }
    throw arguments.fail("wrong type for value; expected int");
  }

  private static List<Object> all(Arguments arguments) {
    List<Object> all = new ArrayList<>();
    for (int i = 0; i < arguments.count(); i++) {
      all.add(arguments.get(i));
    }
    return all;
  }

  /**
   * Returns the first argument with the given truth value, or the last argument. Short-circuits.
   */
  private static Object firstThat(Arguments arguments, boolean holds) {
    Object value = null;
    for (int i = 0; i < arguments.count(); i++) {
      value = arguments.get(i);
      if (GoText.isTrue(value) == holds) {
        return value;
      }
    }
    return value;
  }

  private static Object length(Arguments arguments) {
    return switch (only(arguments)) {
      case null -> throw arguments.fail("len of nil pointer");
      case String text -> (long) text.length();
      case List<?> list -> (long) list.size();
      case Map<?, ?> map -> (long) map.size();
      case Object other -> throw arguments.fail("len of type " + GoText.type(other));
    };
  }

  private static Object base64Decode(Arguments arguments) {
    try {
      return new String(Base64.getDecoder().decode(onlyText(arguments)), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException malformed) {
      throw arguments.fail("base64 decode failed: illegal base64 data");
    }
  }

  /** Only typed data has maps of strings; kubectl's maps hold any value. */
  private static Object index(Arguments arguments, boolean typed) {
    Object value = arguments.get(0);
    for (int i = 1; i < arguments.count(); i++) {
      value =
          switch (value) {
            case null -> throw arguments.fail("index of untyped nil");
            case List<?> list -> list.get(place(arguments, i, list.size()));
            case String text -> (long) text.charAt(place(arguments, i, text.length()));
            case Map<?, ?> map ->
                typed ? entry(map, text(arguments, i)) : map.get(text(arguments, i));
            default -> throw arguments.fail("can't index item of type " + GoText.type(value));
          };
    }
    return value;
  }

  private static int place(Arguments arguments, int index, int size) {
    int place = number(arguments, index);
    if (place < 0 || place >= size) {
      throw arguments.fail("index out of range: " + place);
    }
    return place;
  }

  /** Looks up a key. A string map returns an empty string for a missing one. */
  private static Object entry(Map<?, ?> map, String key) {
    if (map.containsKey(key)) {
      return map.get(key);
    }
    return map.values().stream().allMatch(String.class::isInstance) ? "" : null;
  }

  private static Object slice(Arguments arguments) {
    Object value = arguments.get(0);
    int size = value instanceof List<?> list ? list.size() : text(arguments, 0).length();
    int from = arguments.count() > 1 ? number(arguments, 1) : 0;
    int to = arguments.count() > 2 ? number(arguments, 2) : size;
    if (from < 0 || to > size || from > to) {
      throw arguments.fail("index out of range: " + (to > size ? to : from));
    }
    return value instanceof List<?> list
        ? list.subList(from, to)
        : ((String) value).substring(from, to);
  }

  /** Concatenates values, with a space between two that are not strings. */
  private static Object print(Arguments arguments) {
    var text = new StringBuilder();
    Object before = "";
    for (Object value : all(arguments)) {
      text.append(before instanceof String || value instanceof String ? "" : " ");
      text.append(arguments.format(value));
      before = value;
    }
    return text.toString();
  }

  private static String joined(Arguments arguments, List<?> values, String between) {
    arguments.budget().spend((long) values.size() * (between.length() + 1));
    return values.stream().map(arguments::format).collect(Collectors.joining(between));
  }

  private static String json(Object value) {
    // Rows of lists encode themselves, with HTML escapes; the template function adds none.
    return value instanceof Struct struct ? Json.escaped(struct.tree()) : Json.compact(value);
  }

  private static String title(String text) {
    return WORD_START.matcher(text).replaceAll(found -> found.group().toUpperCase(Locale.ROOT));
  }

  private static Object split(Arguments arguments) {
    arguments.expect(2);
    String text = text(arguments, 0);
    String separator = text(arguments, 1);
    // A search may compare the whole of a long separator at each position.
    arguments.budget().spend((long) text.length() * (separator.length() / Long.SIZE));
    var parts = new ArrayList<String>();
    for (int from = 0; from < text.length() || (from == text.length() && !separator.isEmpty()); ) {
      arguments.budget().step();
      int found =
          separator.isEmpty() ? text.offsetByCodePoints(from, 1) : text.indexOf(separator, from);
      int to = found < 0 ? text.length() : found;
      parts.add(text.substring(from, to));
      from = to + separator.length();
    }
    return parts;
  }

  private static Object join(Arguments arguments) {
    arguments.expect(2);
    String between = text(arguments, 1);
    return switch (arguments.get(0)) {
      case null -> "";
      case List<?> list -> joined(arguments, list, between);
      case Object other ->
          throw arguments.fail(
              "wrong type for value; expected []string; got " + GoText.type(other));
    };
  }

  private static Object joinArguments(Arguments arguments) {
    String between = text(arguments, 0);
    return joined(
        arguments,
        IntStream.range(1, arguments.count()).mapToObj(i -> text(arguments, i)).toList(),
        between);
  }

  private static Object pad(Arguments arguments) {
    arguments.expect(3);
    String text = text(arguments, 0);
    return text.isEmpty() ? text : blanks(arguments, 1) + text + blanks(arguments, 2);
  }

  private static String blanks(Arguments arguments, int index) {
    int count = number(arguments, index);
    if (count < 0) {
      throw arguments.fail("strings: negative Repeat count");
    }
    arguments.budget().spend(count);
    return " ".repeat(count);
  }

  private static Object truncate(Arguments arguments) {
    arguments.expect(2);
    String text = text(arguments, 0);
    int length = number(arguments, 1);
    if (length < 0) {
      throw arguments.fail("runtime error: slice bounds out of range [:" + length + "]");
    }
    return text.substring(0, Math.min(text.length(), length));
  }
}
