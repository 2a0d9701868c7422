package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.SchemaField;
import dev.swarmsim.kubernetes.schema.SchemaType;
import dev.swarmsim.kubernetes.schema.TreeDecoder;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.SecretRules;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.engine.imported.ValueMask;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Replaces private values with the placeholders of {@link HiddenValues}.
 *
 * <p>A placeholder depends on the namespace, and not on the object, so a deployment still has the
 * template of its replica set. Labels stay, since selectors need them.
 */
public final class PrivateValues {
  private static final String LAST_APPLIED = LastManifest.ANNOTATION;

  private final HiddenValues key;
  private final Map<List<String>, String> placeholders = new HashMap<>();

  /** Selects the placeholders that replace their values. */
  private final Predicate<String> used;

  /** Takes the place of the key. */
  private final Optional<ValueMask> mask;

  private PrivateValues(HiddenValues key, Predicate<String> used) {
    this(key, used, Optional.empty());
  }

  private PrivateValues(HiddenValues key, Predicate<String> used, Optional<ValueMask> mask) {
    this.key = key;
    this.used = used;
    this.mask = mask;
  }

  /** Returns an object that a user writes, with those placeholders that its stored version has. */
  static Tree recognize(HiddenValues key, ApiKind kind, Tree written, Tree stored) {
    String text = stored.toString();
    var values = new PrivateValues(key, text::contains);
    return SchemaWalk.rewrite(
        kind,
        written,
        (owner, holder, field, value) ->
            values.hashed(written.namespace(), owner.name(), holder, field, value));
  }

  /** Returns one object without private values. Placeholders that it has already stay. */
  public static Tree hide(HiddenValues key, ApiKind kind, Tree object) {
    return new PrivateValues(key, _ -> true).hide(object.namespace(), kind, object);
  }

  /**
   * Returns a manifest or a patch without private values. An import has no unknown fields and no
   * content of custom resources, so all texts in those are private too.
   */
  public static Tree hide(ValueMask mask, ApiKind kind, Tree object) {
    return new PrivateValues(HiddenValues.NONE, _ -> true, Optional.of(mask)).hide(kind, object);
  }

  /** Returns a capture without private values, with this key and a note that counts them. */
  public static ClusterCapture hide(ClusterCapture capture, HiddenValues key) {
    var values = new PrivateValues(key, _ -> true);
    var objects = new TreeMap<ApiKind, List<Tree>>();
    capture
        .objects()
        .forEach((kind, all) ->
            objects.put(kind, all.stream().map(one -> values.hide(kind, one)).toList()));
    var notes = new ArrayList<>(capture.notes());
    notes.addFirst(
        "left out: "
            + Prose.count(values.placeholders.size(), "private value")
            + HiddenValues.NOTE_ENDING);
    return new ClusterCapture(
        capture.captured(),
        capture.version(),
        key,
        objects,
        capture.unread(),
        capture.partial(),
        capture.down(),
        notes,
        capture.custom());
  }

  private Tree hide(ApiKind kind, Tree object) {
    Tree hidden = hide(object.namespace(), kind, object);
    return applied(kind, object)
        .map(applied ->
            hidden.withAnnotation(LAST_APPLIED, hide(object.namespace(), kind, applied) + "\n"))
        .orElse(hidden);
  }

  /**
   * Returns the known fields of the last applied configuration, by which kubectl apply finds what a
   * manifest no longer has.
   */
  private static Optional<Tree> applied(ApiKind kind, Tree object) {
    try {
      return LastManifest.recorded(object)
          .filter(applied -> ApiKind.of(applied).equals(Optional.of(kind)))
          .map(applied -> new TreeDecoder(false).decode(kind.type(), applied));
    } catch (IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  private Tree hide(String namespace, ApiKind kind, Tree object) {
    return SchemaWalk.rewrite(
        kind,
        object,
        new SchemaWalk.Change() {
          @Override
          public Object apply(SchemaType owner, Tree holder, SchemaField field, Object value) {
            return hidden(namespace, owner, holder, field, value);
          }

          @Override
          public Object unknown(String name, Object value) {
            boolean isSyntax =
                name.matches(
                    "apiVersion|kind|\\$(patch|retainKeys|(setElementOrder|deleteFromPrimitiveList)/.*)");
            return isSyntax || mask.isEmpty() ? value : allTexts(value);
          }
        });
  }

  private Object allTexts(Object value) {
    return switch (value) {
      case String text -> mask.orElseThrow().text(text);
      case Tree tree -> tree.mapValues((_, inner) -> allTexts(inner));
      case List<?> items -> items.stream().map(this::allTexts).toList();
      default -> value;
    };
  }

  private Object hidden(
      String namespace, SchemaType owner, Tree holder, SchemaField field, Object value) {
    return switch (field.name()) {
      case "message" ->
          holder.text("reason").equals("Unschedulable")
                  || SecretRules.PUBLIC_MESSAGE.matcher((String) value).matches()
              ? value
              : "message left out by swarmsim import";
      case "caBundle" -> null;
      // Controllers copy the last applied configuration to objects of other kinds.
      case "annotations" ->
          hashed(namespace, owner.name(), holder, field, ((Tree) value).put(LAST_APPLIED, null));
      default ->
          field.element().equals("RawExtension")
              ? null
              : hashed(namespace, owner.name(), holder, field, value);
    };
  }

  private Object hashed(
      String namespace, String type, Tree holder, SchemaField field, Object value) {
    String name = field.name();
    return switch (name) {
      case "command", "args", "mountOptions" -> {
        if (mask.isPresent()) {
          yield mask.get()
              .command(
                  name.equals("args") ? holder.texts("command") : List.of(), holder.texts(name));
        }
        // One placeholder for all words, since a single word is easy to guess.
        String words = String.join("\0", holder.texts(name));
        String hidden = placeholder(namespace, name, words);
        yield hidden.equals(words) ? value : List.of(hidden);
      }
      case "annotations" -> annotations(namespace, (Tree) value);
      case "data",
          "binaryData",
          "volumeAttributes",
          "attachmentMetadata",
          "parameters",
          "options" ->
          field.arity() == SchemaField.Arity.MAP ? values(namespace, field, (Tree) value) : value;
      case "value" ->
          type.equals("EnvVar") || type.equals("HTTPHeader")
              ? placeholder(namespace, holder.text("name"), (String) value)
              : value;
      case "path" -> type.equals("HTTPGetAction") ? path(namespace, (String) value) : value;
      // A webhook that is created again needs a valid address.
      case "url" ->
          (mask.isPresent() ? "https://hidden/" : "")
              + placeholder(namespace, name, (String) value);
      case "repository",
          "expression",
          "messageExpression",
          "valueExpression",
          "description",
          "gmsaCredentialSpec" ->
          placeholder(namespace, name, (String) value);
      default -> value;
    };
  }

  private Tree annotations(String namespace, Tree annotations) {
    Tree hidden =
        annotations.mapValues((name, value) ->
            SecretRules.PUBLIC_ANNOTATION.matcher(name).matches() || isDirective(name, value)
                ? value
                : placeholder(namespace, name, (String) value));
    return hidden.isEmpty() && mask.isEmpty() ? null : hidden;
  }

  private Tree values(String namespace, SchemaField field, Tree map) {
    return map.mapValues((name, value) -> {
      if (isDirective(name, value)) {
        return value;
      }
      return field.element().equals("bytes")
          ? binary(namespace, name, (String) value)
          : placeholder(namespace, name, (String) value);
    });
  }

  /** Returns whether an entry of a map tells a patch to delete or replace something. */
  private static boolean isDirective(String name, Object value) {
    return value == Tree.Null.NULL || name.equals("$patch");
  }

  private String binary(String namespace, String name, String base64) {
    String text = new String(Base64.getMimeDecoder().decode(base64), StandardCharsets.ISO_8859_1);
    return HiddenValues.isHidden(text)
        ? base64
        : placeholder(
            namespace,
            name,
            base64,
            hidden -> Base64.getEncoder().encodeToString(hidden.getBytes(StandardCharsets.UTF_8)));
  }

  /** The query of a probe may have a token. */
  private String path(String namespace, String path) {
    int query = path.indexOf('?') + 1;
    return query == 0
        ? path
        : path.substring(0, query) + placeholder(namespace, "query", path.substring(query));
  }

  private String placeholder(String namespace, String name, String value) {
    return placeholder(namespace, name, value, UnaryOperator.identity());
  }

  private String placeholder(
      String namespace, String name, String value, UnaryOperator<String> encoding) {
    if (value.isEmpty() || HiddenValues.isHidden(value)) {
      return value;
    } else if (mask.isPresent()) {
      return encoding.apply(mask.get().text(name, value));
    }
    String hidden =
        encoding.apply(
            placeholders.computeIfAbsent(
                List.of(namespace, name, value), _ -> key.placeholder(namespace, name, value)));
    return used.test(hidden) ? hidden : value;
  }
}
