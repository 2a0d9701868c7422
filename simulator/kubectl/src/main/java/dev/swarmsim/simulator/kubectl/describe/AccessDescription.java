package dev.swarmsim.simulator.kubectl.describe;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;

/** Describes service accounts, roles and their bindings. */
final class AccessDescription {
  /** What a rule of a role applies to: a resource, perhaps with a name, or else a URL. */
  private record Target(String group, String resource, String name, String url) {
    String sortKey() {
      return String.join("]", group, resource, name, url);
    }

    String cells() {
      String[] parts = resource.split("/", 2);
      String qualified =
          parts[0]
              + (group.isEmpty() ? "" : "." + group)
              + (parts.length > 1 ? "/" + parts[1] : "");
      return qualified + "\t[" + url + "]\t[" + name + "]";
    }
  }

  private AccessDescription() {}

  static void account(Description text) {
    Tree account = text.object();
    List<String> tokens =
        text.related(ApiKind.SECRET)
            .filter(secret ->
                secret
                    .annotations()
                    .value("kubernetes.io/service-account.uid")
                    .equals(account.uid()))
            .map(Tree::name)
            .toList();
    text.names()
        .metadata()
        .list("Image pull secrets", names(account, "imagePullSecrets"))
        .list("Mountable secrets", names(account, "secrets"))
        .list("Tokens", tokens)
        .events();
  }

  private static List<String> names(Tree account, String field) {
    return account.trees(field).stream().map(one -> one.text("name")).toList();
  }

  static void role(Description text) {
    // The verbs by their target.
    var rows = new LinkedHashMap<Target, List<String>>();
    for (Tree rule : text.object().trees("rules")) {
      for (Target target : targets(rule)) {
        List<String> verbs = rows.computeIfAbsent(target, _ -> new ArrayList<>());
        rule.texts("verbs").stream().filter(verb -> !verbs.contains(verb)).forEach(verbs::add);
      }
    }
    text.field("Name", text.object().name())
        .metadata()
        .line(0, "PolicyRule:")
        .tableHead("Resources\tNon-Resource URLs\tResource Names\tVerbs");
    rows.entrySet().stream()
        .sorted(
            Comparator.comparing(
                row -> Description.inBrackets(row.getValue()) + row.getKey().sortKey()))
        .forEach(row ->
            text.line(1, row.getKey().cells() + "\t" + Description.inBrackets(row.getValue())));
  }

  private static List<Target> targets(Tree rule) {
    var targets = new ArrayList<Target>();
    for (String group : rule.texts("apiGroups")) {
      for (String resource : rule.texts("resources")) {

        (rule.has("resourceNames") ? rule.texts("resourceNames") : List.of(""))
            .forEach(name -> targets.add(new Target(group, resource, name, "")));
      }
    }
    rule.texts("nonResourceURLs").forEach(url -> targets.add(new Target("", "", "", url)));
    return targets;
  }

  static void binding(Description text) {
    Tree binding = text.object();
    text.field("Name", binding.name())
        .metadata()
        .line(0, "Role:")
        .field(1, "Kind", binding.text("roleRef.kind"))
        .field(1, "Name", binding.text("roleRef.name"))
        .line(0, "Subjects:")
        .tableHead("Kind\tName\tNamespace");
    binding
        .trees("subjects")
        .forEach(one ->
            text.line(
                1, String.join("\t", one.text("kind"), one.text("name"), one.text("namespace"))));
  }
}
