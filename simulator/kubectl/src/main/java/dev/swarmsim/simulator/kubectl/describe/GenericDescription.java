package dev.swarmsim.simulator.kubectl.describe;

import dev.swarmsim.kubernetes.object.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Describes any kind by its fields, as kubectl does for custom resources. */
final class GenericDescription {
  private static final List<String> ACRONYMS = List.of("API", "URL", "UID", "OSB", "GUID");

  private GenericDescription() {}

  static void any(Description text) {
    Tree object = text.object();
    text.field("Name", object.name()).field("Namespace", object.namespace()).metadata();
    Tree metadata =
        object
            .tree("metadata")
            .mapValues((key, value) ->
                key.matches("name|namespace|labels|annotations|managedFields") ? null : value);
    fields(text, 0, object.put("metadata", metadata));
    text.events();
  }

  private static void fields(Description text, int level, Tree fields) {
    for (String key : fields.keys()) {
      Object value = fields.get(key);
      if (value instanceof Tree inner) {
        fields(text.line(level, label(key) + ":"), level + 1, inner);
      } else if (value instanceof List<?> items) {
        text.line(level, label(key) + ":");
        for (Object item : items) {
          if (item instanceof Tree inner) {
            fields(text, level + 1, inner);
          } else {
            text.line(level + 1, item.toString());
          }
        }
      } else {
        text.field(level, label(key), value == Tree.Null.NULL ? "<nil>" : value);
      }
    }
  }

  /** Turns {@code apiVersion} into {@code API Version}. A key with other characters stays. */
  private static String label(String key) {
    if (!key.matches("[A-Za-z-]+")) {
      return key;
    }
    var words = new ArrayList<String>();
    String spaced =
        key.replaceAll("([a-z])([A-Z])", "$1 $2")
            .replaceAll("([A-Z])([A-Z][a-z])", "$1 $2")
            .replace("-", " - ");
    for (String word : spaced.strip().split(" +", -1)) {
      String upper = word.toUpperCase(Locale.ROOT);
      words.add(ACRONYMS.contains(upper) ? upper : upper.charAt(0) + word.substring(1));
    }
    return String.join(" ", words);
  }
}
