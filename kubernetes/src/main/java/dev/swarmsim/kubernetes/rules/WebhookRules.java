package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules of the two kinds that configure admission webhooks. */
record WebhookRules(ApiKind kind) implements KindRules {
  private static final Pattern URL =
      Pattern.compile(
          "(?s)(?:(?<scheme>[a-zA-Z][\\w+.-]*):)?(?://(?:(?<user>[^/?#@]*)@)?(?<host>[^/?#]*+))?[^?#]*+(?:\\?(?<query>[^#]*))?(?:#(?<fragment>.*))?");

  static Tree withSelectors(Tree match) {
    return PodDefaults.filled(
        match,
        Tree.of(
            "matchPolicy",
            "Equivalent",
            "namespaceSelector",
            Tree.EMPTY,
            "objectSelector",
            Tree.EMPTY));
  }

  static Tree withScope(Tree rule) {
    return rule.withDefault("scope", "*");
  }

  @Override
  public Tree defaults(Tree object) {
    return object.edit(
        "webhooks",
        hook ->
            withSelectors(hook)
                .withDefault("failurePolicy", "Fail")
                .withDefault("timeoutSeconds", 10)
                .withDefault(
                    "reinvocationPolicy", kind == ApiKind.MUTATING_WEBHOOKS ? "Never" : null)
                .edit("rules", WebhookRules::withScope)
                .edit("clientConfig.service", service -> service.withDefault("port", 443)));
  }

  @Override
  public void validate(Part whole, Tree old, Context context) {
    check(whole.tree(), whole.errors());
    SchemaRules.check(kind.type(), whole);
  }

  private void check(Tree object, FieldErrors errors) {
    var names = new TreeSet<String>();
    PodSpecRules.each(
        "",
        object,
        "webhooks",
        (path, hook) -> {
          String name = hook.text("name");
          if (!name.isEmpty() && name.split("\\.", -1).length < 3) {
            errors.invalid(
                path + ".name",
                name,
                "should be a domain with at least three segments separated by dots");
          } else if (!names.add(name)) {
            errors.duplicate(path + ".name", name);
          }
          if (hook.has("sideEffects")) {
            errors.oneOf(
                path + ".sideEffects", hook.text("sideEffects"), List.of("None", "NoneOnDryRun"));
          } else {
            errors.required(path + ".sideEffects", "must specify one of None, NoneOnDryRun");
          }
          if (hook.number("timeoutSeconds") < 1 || hook.number("timeoutSeconds") > 30) {
            errors.invalid(
                path + ".timeoutSeconds",
                hook.get("timeoutSeconds"),
                "the timeout value must be between 1 and 30 seconds");
          }
          Stream.of("namespaceSelector", "objectSelector")
              .forEach(field ->
                  MetadataRules.checkSelector(path + "." + field, hook.tree(field), errors));
          if (hook.has("clientConfig.url") == hook.has("clientConfig.service")) {
            errors.required(path + ".clientConfig", "exactly one of url or service is required");
          } else {
            Part.named(path, hook, errors).ifSet("clientConfig.url", WebhookRules::checkUrl);
            Part.named(path, hook, errors)
                .ifSet("clientConfig.service", WebhookRules::checkService);
          }
          checkVersions(Part.named(path, hook, errors).at("admissionReviewVersions"));
          Part.named(path, hook, errors).each("rules", WebhookRules::checkRule);
        });
  }

  private static void checkRule(Part rule) {
    checkList(rule.at("operations"), "*", "operations");
    checkList(rule.at("apiGroups"), "*", "API groups");
    checkList(rule.at("apiVersions"), "*", "API versions");
    rule.each("apiVersions", Part::required);
    rule.each("resources", Part::required);
    checkList(rule.at("resources"), "*/*", "resources");
    checkOverlaps(rule.at("resources"));
  }

  /** Checks the resources that a wildcard covers. As in Kubernetes, their order matters. */
  private static void checkOverlaps(Part resources) {
    var earlier = new LinkedHashSet<String>();
    String lastWhole = "*";
    for (Part item : resources.items()) {
      String[] names = item.text().split("/", 2);
      if (names.length == 2) {
        for (String wildcard : List.of(names[0] + "/*", "*/" + names[1])) {
          item.invalidIf(
              earlier.contains(wildcard),
              "if '%s' is present, must not specify %s".formatted(wildcard, item.text()));
        }
      } else if (!item.is("")) {
        lastWhole = item.text();
      }
      earlier.add(item.text());
    }
    resources.invalidIf(
        earlier.contains("*") && !lastWhole.equals("*"),
        "if '*' is present, must not specify other resources without subresources");
  }

  private static void checkList(Part list, String wildcard, String plural) {
    list.required();
    list.invalidIf(
        list.items().size() > 1 && list.items().stream().anyMatch(item -> item.is(wildcard)),
        "if '%s' is present, must not specify other %s".formatted(wildcard, plural));
  }

  private static void checkUrl(Part url) {
    Matcher parts = URL.matcher(url.text());
    if (parts.matches()) {
      Function<String, Part> part = name -> url.showing(Objects.toString(parts.group(name), ""));
      String form = "; desired format: https://host[/path]";
      part.apply("scheme")
          .invalidIf(
              !"https".equalsIgnoreCase(parts.group("scheme")),
              "'https' is the only allowed URL scheme" + form);
      part.apply("host").invalidIf(part.apply("host").is(""), "host must be specified" + form);
      part.apply("user")
          .invalidIf(parts.group("user") != null, "user information is not permitted in the URL");
      part.apply("fragment")
          .invalidIf(!part.apply("fragment").is(""), "fragments are not permitted in the URL");
      part.apply("query")
          .invalidIf(!part.apply("query").is(""), "query parameters are not permitted in the URL");
    }
  }

  private static void checkService(Part service) {
    service.at("name").required();
    service.at("namespace").required();
    Part port = service.at("port");
    port.invalidIf(
        port.number() < 1 || port.number() > 65_535,
        "port is not valid: must be between 1 and 65535, inclusive");
    Part path = service.at("path");
    if (path.text().matches("/?")) {
      return;
    }
    path.invalidIf(!path.text().startsWith("/"), "must start with a '/'");
    String[] segments = path.text().substring(1).replaceFirst("/$", "").split("/", -1);
    for (int i = 0; i < segments.length; i++) {
      String segment = "segment[" + i + "]";
      if (segments[i].isEmpty()) {
        path.invalid(segment + " may not be empty");
      } else {
        NameRules.subdomain(segments[i]).forEach(problem -> path.invalid(segment + ": " + problem));
      }
    }
  }

  private static void checkVersions(Part versions) {
    if (!versions.required("must specify one of v1, v1beta1")) {
      return;
    }
    var seen = new TreeSet<String>();
    for (Part version : versions.items()) {
      if (seen.add(version.text())) {
        version.matches(NameRules::serviceName);
      } else {
        version.invalid("duplicate version");
      }
    }
    versions.invalidIf(
        !seen.contains("v1") && !seen.contains("v1beta1"),
        "must include at least one of v1, v1beta1");
  }

  @Override
  public List<String> warnings(Tree object) {
    var warnings = new ArrayList<String>();
    PodSpecRules.each(
        "",
        object,
        "webhooks",
        (path, hook) -> {
          if (hook.has("matchConditions")) {
            warnings.add(
                path + ".matchConditions: swarmsim does not evaluate CEL, and takes them for true");
          }
          if (hook.trees("rules").stream()
              .anyMatch(rule -> rule.texts("operations").contains("CONNECT"))) {
            warnings.add(path + ".rules: swarmsim applies no webhook to CONNECT");
          }
        });
    return warnings;
  }

  @Override
  public List<String> generationFields() {
    return List.of("webhooks");
  }
}
