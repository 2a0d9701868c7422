package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.SchemaField;
import dev.swarmsim.kubernetes.schema.SchemaType;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The forms of names and labels. Each check returns its problems. */
public final class NameRules {
  private static final String LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
  private static final String QUALIFIED = "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]";
  private static final String ENDS = "must start and end with an alphanumeric character";

  private record Form(Pattern pattern, int maxLength, String unit, String text) {
    Form(String regex, int maxLength, String unit, String rule, String... examples) {
      this(
          Pattern.compile(regex),
          maxLength,
          unit,
          "%s (e.g. %sregex used for validation is '%s')"
              .formatted(
                  rule,
                  Stream.of(examples)
                      .map(one -> "'" + one + "', ")
                      .collect(Collectors.joining(" or ")),
                  regex));
    }

    List<String> check(String name) {
      if (name.length() > maxLength) {
        return List.of("must be no more than " + maxLength + " " + unit);
      }
      return pattern.matcher(name).matches() ? List.of() : List.of(text);
    }
  }

  private static final Form DNS_LABEL =
      new Form(
          LABEL,
          63,
          "characters",
          "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-',"
              + " and "
              + ENDS,
          "my-name",
          "123-abc");
  private static final Form SUBDOMAIN =
      new Form(
          LABEL + "(\\." + LABEL + ")*",
          253,
          "characters",
          "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-'"
              + " or '.', and "
              + ENDS,
          "example.com");
  private static final Form SERVICE =
      new Form(
          "[a-z]([-a-z0-9]*[a-z0-9])?",
          63,
          "characters",
          "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with"
              + " an alphabetic character, and end with an alphanumeric character",
          "my-name",
          "abc-123");
  private static final Form NAME_PART =
      new Form(
          QUALIFIED,
          63,
          "characters",
          "must consist of alphanumeric characters, '-', '_' or '.', and " + ENDS,
          "MyName",
          "my.name",
          "123-abc");
  private static final Form VALUE =
      new Form(
          "(" + QUALIFIED + ")?",
          63,
          "characters",
          "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or"
              + " '.', and "
              + ENDS,
          "MyValue",
          "my_value",
          "12345");
  private static final Form CONFIG_KEY =
      new Form(
          "[-._a-zA-Z0-9]+",
          253,
          "characters",
          "a valid config key must consist of alphanumeric characters, '-', '_' or '.'",
          "key.name",
          "KEY_NAME",
          "key-name");
  private static final int MAX_ANNOTATION_BYTES = 256 << 10;

  private NameRules() {}

  static List<String> label(String name) {
    return name.contains(".") && subdomain(name).isEmpty()
        ? List.of("must not contain dots")
        : DNS_LABEL.check(name);
  }

  static List<String> subdomain(String name) {
    return SUBDOMAIN.check(name);
  }

  /** Checks a name that only has to fit into a path, such as {@code system:reader}. */
  static List<String> pathSegment(String name) {
    return name.matches("\\.\\.?")
        ? List.of("may not be '" + name + "'")
        : Stream.of("/", "%")
            .filter(name::contains)
            .map(sign -> "may not contain '" + sign + "'")
            .toList();
  }

  static List<String> serviceName(String name) {
    return SERVICE.check(name);
  }

  static List<String> configKey(String key) {
    return key.equals(".") || key.startsWith("..")
        ? List.of("must not be '.' or start with '..'")
        : CONFIG_KEY.check(key);
  }

  static List<String> qualified(String key) {
    int slash = key.indexOf('/');
    Stream<String> prefix =
        slash < 0
            ? Stream.empty()
            : subdomain(key.substring(0, slash)).stream().map(problem -> "prefix part " + problem);
    return Stream.concat(
            prefix,
            NAME_PART.check(key.substring(slash + 1)).stream()
                .map(problem -> "name part " + problem))
        .toList();
  }

  static void check(
      String field, String value, Function<String, List<String>> form, FieldErrors errors) {
    form.apply(value).forEach(problem -> errors.invalid(field, value, problem));
  }

  /** Checks the name of an item of a list, and adds it to those of the earlier items. */
  static void checkItem(String field, String name, Set<String> earlier, FieldErrors errors) {
    if (name.isEmpty()) {
      errors.required(field, "");
    } else if (earlier.add(name)) {
      check(field, name, NameRules::label, errors);
    } else {
      errors.duplicate(field, name);
    }
  }

  static void checkPort(String field, Object port, FieldErrors errors) {
    if (port instanceof String name) {
      if (name.length() > 15) {
        errors.invalid(field, name, "must be no more than 15 characters");
      } else if (!name.matches("[-a-z0-9]+")) {
        errors.invalid(
            field, name, "must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)");
      } else if (!name.matches(".*[a-z].*")) {
        errors.invalid(field, name, "must contain at least one letter (a-z)");
      }
    } else if (!(port instanceof Long number && number >= 1 && number <= 65_535)) {
      errors.invalid(field, port == null ? 0 : port, "must be between 1 and 65535, inclusive");
    }
  }

  static void checkLabels(String field, Tree labels, FieldErrors errors) {
    for (String key : labels.keys()) {
      check(field, key, NameRules::qualified, errors);
      check(field, labels.value(key), VALUE::check, errors);
    }
  }

  static void checkSelector(String field, Tree selector, FieldErrors errors) {
    checkLabels(field + ".matchLabels", selector.tree("matchLabels"), errors);
    each(
        field,
        selector,
        "matchExpressions",
        (path, expression) -> {
          String operator = expression.text("operator");
          if (!operator.matches("In|NotIn|Exists|DoesNotExist")) {
            errors.invalid(path + ".operator", operator, "not a valid selector operator");
          } else if (operator.endsWith("In") && !expression.has("values")) {
            errors.required(
                path + ".values", "must be specified when `operator` is 'In' or 'NotIn'");
          } else if (!operator.endsWith("In") && expression.has("values")) {
            errors.forbidden(
                path + ".values",
                "may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
          }
        });
  }

  /** Passes each item of a list to a check, with its path. */
  static void each(String prefix, Tree parent, String list, BiConsumer<String, Tree> check) {
    List<Tree> items = parent.trees(list);
    for (int i = 0; i < items.size(); i++) {
      check.accept((prefix.isEmpty() ? "" : prefix + ".") + list + "[" + i + "]", items.get(i));
    }
  }

  /**
   * Checks an object's metadata.
   *
   * @param old empty for a new object
   */
  public static void checkMetadata(Tree object, Tree old, KindRules rules, FieldErrors errors) {
    if (object.name().isEmpty()) {
      errors.required("metadata.name", "name or generateName is required");
    } else if (old.isEmpty()) {
      check("metadata.name", object.name(), rules::checkName, errors);
    }
    if (!object.labels().equals(old.labels())) {
      checkLabels("metadata.labels", object.labels(), errors);
    }
    Tree annotations = object.annotations();
    annotations
        .keys()
        .forEach(
            key ->
                check(
                    "metadata.annotations",
                    key,
                    name -> qualified(name.toLowerCase(Locale.ROOT)),
                    errors));
    if (annotations.keys().stream()
            .mapToLong(key -> key.length() + annotations.value(key).length())
            .sum()
        > MAX_ANNOTATION_BYTES) {
      errors.tooLong("metadata.annotations", MAX_ANNOTATION_BYTES);
    }
    if (object.trees(Owners.PATH).stream().filter(owner -> owner.flag("controller")).count() > 1) {
      errors.invalid(
          Owners.PATH,
          object.at(Owners.PATH),
          "Only one reference can have Controller set to true");
    }
    List<String> added =
        object.texts(Owners.FINALIZERS).stream()
            .filter(one -> !Owners.hasFinalizer(old, one))
            .toList();
    if (old.isDeleting() && !added.isEmpty()) {
      errors.forbidden(
          Owners.FINALIZERS,
          "no new finalizers can be added if the object is being deleted, found new finalizers []string{\"%s\"}"
              .formatted(String.join("\", \"", added)));
    }
  }

  /**
   * Checks the required texts and the lists of values in the schema, where a field has no error
   * yet.
   */
  public static void checkSchema(SchemaType type, String prefix, Tree tree, FieldErrors errors) {
    for (SchemaField field : type.fields()) {
      Object value = tree.get(field.name());
      if (value == null) {
        // Kubernetes accepts a probe's header, a sysctl and others without a value.
        if (field.element().equals("string")
            && field.flags().has("required")
            && field.arity() == SchemaField.Arity.ONE
            && !field.name().equals("value")
            && !errors.has(prefix + field.name())) {
          errors.required(prefix + field.name(), "");
        }
      } else if (!field.name().equals("status")) {
        checkValue(field, prefix + field.name(), value, errors);
      }
    }
  }

  private static void checkValue(SchemaField field, String path, Object value, FieldErrors errors) {
    if (value instanceof List<?> items) {
      for (int i = 0; i < items.size(); i++) {
        checkValue(field, path + "[" + i + "]", items.get(i), errors);
      }
    } else if (value instanceof Tree inner && field.type() != null) {
      checkSchema(field.type(), path + ".", inner, errors);
    } else if (value instanceof String text && field.flags().has("enum") && !errors.has(path)) {
      errors.oneOf(path, text, field.options());
    }
  }
}
