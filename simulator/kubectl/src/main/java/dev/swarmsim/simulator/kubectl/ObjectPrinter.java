package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ResourceName;
import dev.swarmsim.kubernetes.schema.TreeEncoder;
import dev.swarmsim.simulator.base.template.GoTemplate;
import dev.swarmsim.simulator.base.template.TemplateException;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.kubectl.text.GoYaml;
import dev.swarmsim.simulator.kubectl.text.JsonPath;
import java.util.List;
import java.util.Locale;

/** Prints objects in the formats of {@code --output}, other than the server's tables. */
final class ObjectPrinter {
  private ObjectPrinter() {}

  /** Returns a name as in {@code deployment.apps/web}. */
  static String name(Tree object) {
    return ApiKind.of(object)
            .map(kind -> ObjectType.of(kind).toString())
            .orElseGet(() -> ApiKind.qualifiedKind(object).toLowerCase(Locale.ROOT))
        + "/"
        + object.name();
  }

  /** Returns a stored object as a client sees it. One that was never sent stays as it is. */
  static Tree visible(Tree object) {
    return object.uid().isEmpty()
        ? object
        : ApiKind.of(object)
            .map(
                kind -> TreeEncoder.expanded(kind.type(), object.without("metadata.managedFields")))
            .orElseGet(() -> object.without("metadata.managedFields"));
  }

  static Tree list(List<Tree> objects) {
    return Tree.of(
        "apiVersion",
        "v1",
        "kind",
        "List",
        "metadata",
        Tree.of("resourceVersion", ""),
        "items",
        objects.stream().map(ObjectPrinter::visible).toList());
  }

  /** Parses the template of a format such as {@code go-template=TEXT}. */
  static GoTemplate template(String format) {
    String text = format.split("=", 2)[1];
    try {
      return GoTemplate.parseInKubectl(text);
    } catch (TemplateException malformed) {
      throw new KubectlException(
          "error parsing template " + text + ", " + malformed.messageAbout("output"));
    }
  }

  static String print(KubectlLine line, Tree object) {
    String format = line.text("output");
    if (format.startsWith("go-template=")) {
      try {
        return template(format).fill(Json.parseWhole(TreeJson.of(visible(object))));
      } catch (TemplateException failed) {
        throw new KubectlException(
            "error executing template %s: %s"
                .formatted(TreeJson.of(format.split("=", 2)[1]), failed.messageAbout("output")));
      }
    }
    return switch (format) {
      case "name" -> name(object) + "\n";
      case "yaml" -> GoYaml.of(visible(object));
      case "json" -> TreeJson.indented(visible(object));
      default -> {
        String template = format.substring("jsonpath=".length());
        try {
          yield JsonPath.fill(template, visible(object));
        } catch (IllegalArgumentException unknown) {
          throw KubectlException.needsServe(unknown.getMessage());
        } catch (IndexOutOfBoundsException missing) {
          throw new KubectlException(
              "error executing jsonpath %s: Error executing template: %s."
                  .formatted(TreeJson.of(template), missing.getMessage()));
        }
      }
    };
  }

  /** Returns the values at a path of a column or of {@code --sort-by}. */
  static List<Object> find(Tree object, String path) {
    try {
      return JsonPath.find(visible(object), path);
    } catch (IllegalArgumentException unknown) {
      throw KubectlException.needsServe(unknown.getMessage());
    } catch (IndexOutOfBoundsException missing) {
      throw new KubectlException(missing.getMessage());
    }
  }

  /** Returns a resource as in {@code apps/v1, Resource=deployments}. */
  static String resource(ResourceName resource) {
    return "%s/%s, Resource=%s".formatted(resource.group(), resource.version(), resource.plural());
  }
}
