package dev.swarmsim.simulator.engine.imported;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.MapEntry;
import com.google.protobuf.Message;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds and replaces the values that may hold credentials, in any object except a node. */
public final class PrivateFields {
  /** Labels and options that Docker itself sets and reads. */
  private static final Pattern DOCKER_KEY =
      Pattern.compile(
          "com\\.docker\\.(stack\\.(namespace|image)|swarm\\.predefined|network\\.driver\\.(mtu|overlay\\.vxlanid_list))");

  /** The kinds of private values. */
  enum Kind {
    ENVIRONMENT("environment value"),
    COMMAND("command"),
    LABEL("label value"),
    OPTION("driver option"),
    DATA("config file");

    final String noun;

    Kind(String noun) {
      this.noun = noun;
    }
  }

  /** Decides what stands in for a value. */
  @FunctionalInterface
  interface Replacement {
    /** Returns the new text, or empty to keep the value. {@code name} is its key or field. */
    Optional<String> of(Kind kind, String name, ByteString value);
  }

  private final Replacement replacement;

  PrivateFields(Replacement replacement) {
    this.replacement = replacement;
  }

  /** Replaces the same values in the parsed JSON of a request to the Engine API. */
  public static Object hideInJson(Object json, ValueMask mask) {
    if (json instanceof List<?> items) {
      return items.stream().map(item -> hideInJson(item, mask)).toList();
    } else if (!(json instanceof Map)) {
      return json;
    }
    var holder = new JsonTree(json);
    var hider =
        new PrivateFields((_, name, value) -> Optional.of(mask.text(name, value.toStringUtf8())));
    Map<String, Object> fields = holder.fields();
    fields.replaceAll((name, value) -> value == null ? null : hider.replaced(holder, name, mask));
    return fields;
  }

  private Object replaced(JsonTree holder, String name, ValueMask mask) {
    Object value = holder.at(name).value();
    List<String> words = texts(holder.at(name));
    // Go reads the name of a field in any case.
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "env" -> words.stream().map(this::variable).toList();
      case "command", "entrypoint" -> mask.command(List.of(), words);
      case "args" -> mask.command(texts(holder.at("Command")), words);
      case "cmd" -> mask.command(texts(holder.at("Entrypoint")), words);
      case "test" -> words.size() < 2 ? value : healthTest(words, mask);
      case "labels", "options", "driveropts", "config" ->
          value instanceof Map ? options(holder.at(name), mask) : value;
      case "data" -> {
        var data = ByteString.copyFrom(Base64.getMimeDecoder().decode(holder.text(name)));
        String hidden = mask.text(data.isValidUtf8() ? data.toStringUtf8() : holder.text(name));
        yield Base64.getEncoder().encodeToString(hidden.getBytes(StandardCharsets.UTF_8));
      }
      default -> hideInJson(value, mask);
    };
  }

  private static List<String> texts(JsonTree list) {
    return list.value() instanceof String one
        ? List.of(one)
        : list.items().stream().map(JsonTree::text).toList();
  }

  private static List<String> healthTest(List<String> words, ValueMask mask) {
    List<String> shell = words.getFirst().equals("CMD-SHELL") ? List.of("sh", "-c") : List.of();
    return Stream.concat(
            Stream.of(words.getFirst()),
            mask.command(shell, words.subList(1, words.size())).stream())
        .toList();
  }

  private static Map<String, Object> options(JsonTree map, ValueMask mask) {
    Map<String, Object> options = map.fields();
    options.replaceAll((key, value) ->
        DOCKER_KEY.matcher(key).matches()
                || PublicParts.LOCAL_VOLUME.matcher(key + "=" + value).matches()
            ? value
            : mask.text(key, map.text(key)));
    return options;
  }

  /** Replaces the values in an object and in everything that it contains. */
  void replaceIn(Message.Builder object) {
    object
        .build()
        .getAllFields()
        .forEach((field, value) -> object.setField(field, replaced(field, value)));
  }

  private Object replaced(FieldDescriptor field, Object value) {
    return switch (field.getName()) {
      case "env" -> each(value, entry -> variable((String) entry));
      case "command", "args" -> words(field, (List<?>) value, 0);
      case "test" -> words(field, (List<?>) value, 1);
      case "labels" -> each(value, entry -> entry(Kind.LABEL, entry));
      case "options", "driver_options" ->
          field.isMapField() ? each(value, entry -> entry(Kind.OPTION, entry)) : value;
      case "data" ->
          replacement
              .of(Kind.DATA, "", (ByteString) value)
              .<Object>map(ByteString::copyFromUtf8)
              .orElse(value);
      default -> field.isRepeated() ? each(value, this::nested) : nested(value);
    };
  }

  private static List<Object> each(Object list, UnaryOperator<Object> change) {
    return ((List<?>) list).stream().map(change).toList();
  }

  private Object nested(Object value) {
    if (!(value instanceof Message message)) {
      return value;
    }
    Message.Builder builder = message.toBuilder();
    replaceIn(builder);
    return builder.build();
  }

  private String variable(String entry) {
    if (!HiddenValues.isNamedVariable(entry)) {
      return text(Kind.ENVIRONMENT, "", entry).orElse(entry);
    }
    int start = entry.indexOf('=') + 1;
    String name = entry.substring(0, start);
    return start == 0
        ? entry
        : text(Kind.ENVIRONMENT, name, entry.substring(start))
            .map(text -> name + text)
            .orElse(entry);
  }

  /** Replaces a command as a whole, because single words would be easy to guess. */
  private Object words(FieldDescriptor field, List<?> words, int kept) {
    String joined =
        words.stream().skip(kept).map(Object::toString).collect(Collectors.joining("\0"));
    return text(Kind.COMMAND, field.getName(), joined)
        .<Object>map(text -> Stream.concat(words.stream().limit(kept), Stream.of(text)).toList())
        .orElse(words);
  }

  private Object entry(Kind kind, Object value) {
    var entry = (MapEntry<?, ?>) value;
    String key = entry.getKey().toString();
    if (DOCKER_KEY.matcher(key).matches()) {
      return entry;
    }
    FieldDescriptor field = entry.getDescriptorForType().findFieldByName("value");
    return text(kind, key, entry.getValue().toString())
        .<Object>map(text -> entry.toBuilder().setField(field, text).build())
        .orElse(entry);
  }

  private Optional<String> text(Kind kind, String name, String value) {
    return value.isEmpty()
        ? Optional.empty()
        : replacement.of(kind, name, ByteString.copyFromUtf8(value));
  }
}
