package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The variables of a pod's containers, and the values of the downward API.
 *
 * @param pod with its current addresses in its status
 */
record PodEnvironment(KubeletContext context, Tree pod, PodInputs inputs) {
  private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)]*)\\)");

  /** Linux starts no program with a longer argument or variable (MAX_ARG_STRLEN). */
  private static final int MAX_VALUE_CHARACTERS = 128 << 10;

  private static final Pattern SUBSCRIPT = Pattern.compile("(metadata\\.\\w+)\\['(.*)']");

  /** Returns a container's variables, or throws {@link PodInputs.Missing}. */
  Map<String, String> variables(Tree container) {
    var variables = new LinkedHashMap<String, String>();
    context
        .objects()
        .find(ApiKind.SERVICE, "default", "kubernetes")
        .ifPresent(service -> addLinks(service, variables));
    // Which services a container from before the simulation saw at its start is unknown.
    if (pod.flag("spec.enableServiceLinks")
        && !context.runtime().resumes(pod.uid(), container.text("name"))) {
      context
          .objects()
          .in(ApiKind.SERVICE, pod.namespace())
          .forEach(service -> addLinks(service, variables));
    }
    for (Tree source : container.trees("envFrom")) {
      Tree reference = source.tree(source.has("secretRef") ? "secretRef" : "configMapRef");
      inputs
          .texts(
              source.has("secretRef") ? ApiKind.SECRET : ApiKind.CONFIG_MAP,
              reference.text("name"),
              reference.flag("optional"))
          .forEach((key, value) ->
              variables.put(source.text("prefix") + key, bounded(value.toString())));
    }
    for (Tree variable : container.trees("env")) {
      Optional<String> value =
          variable.has("valueFrom")
              ? valueFrom(variable.tree("valueFrom"), container)
              : Optional.of(expand(variable.text("value"), variables));
      value.ifPresent(text -> variables.put(variable.text("name"), bounded(text)));
    }
    return variables;
  }

  private static void addLinks(Tree service, Map<String, String> variables) {
    String address = service.text("spec.clusterIP", "None");
    List<Tree> ports = service.trees("spec.ports");
    if (address.equals("None") || ports.isEmpty()) {
      return;
    }
    String prefix = variableName(service.name());
    variables.put(prefix + "_SERVICE_HOST", address);
    variables.put(prefix + "_SERVICE_PORT", Long.toString(ports.getFirst().number("port")));
    for (Tree port : ports) {
      String number = Long.toString(port.number("port"));
      String protocol = port.text("protocol").toLowerCase(Locale.ROOT);
      String link = prefix + "_PORT_" + number + "_" + port.text("protocol");
      if (port.has("name")) {
        variables.put(prefix + "_SERVICE_PORT_" + variableName(port.text("name")), number);
      }
      variables.put(link, protocol + "://" + address + ":" + number);
      variables.putIfAbsent(prefix + "_PORT", variables.get(link));
      variables.put(link + "_PROTO", protocol);
      variables.put(link + "_PORT", number);
      variables.put(link + "_ADDR", address);
    }
  }

  private static String variableName(String name) {
    return name.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  private Optional<String> valueFrom(Tree source, Tree container) {
    if (!source.has("configMapKeyRef") && !source.has("secretKeyRef")) {
      return Optional.of(downward(source, container));
    }
    ApiKind kind = source.has("secretKeyRef") ? ApiKind.SECRET : ApiKind.CONFIG_MAP;
    Tree reference = source.tree(kind == ApiKind.SECRET ? "secretKeyRef" : "configMapKeyRef");
    Object value =
        inputs
            .texts(kind, reference.text("name"), reference.flag("optional"))
            .get(reference.text("key"));
    if (value == null && !reference.flag("optional")) {
      throw new PodInputs.Missing(
          "couldn't find key %s in %s %s/%s"
              .formatted(
                  reference.text("key"), kind.kind(), pod.namespace(), reference.text("name")));
    }
    return Optional.ofNullable((String) value);
  }

  /** Returns the value of a {@code fieldRef} or a {@code resourceFieldRef}. */
  String downward(Tree source, Tree container) {
    if (source.has("resourceFieldRef")) {
      return resource(source.tree("resourceFieldRef"), container);
    } else if (!source.has("fieldRef")) {
      throw new PodInputs.Missing("swarmsim does not simulate this source of a value: " + source);
    }
    String path = source.text("fieldRef.fieldPath");
    Matcher subscript = SUBSCRIPT.matcher(path);
    if (subscript.matches()) {
      return pod.tree(subscript.group(1)).value(subscript.group(2));
    }
    return pod.at(path) instanceof Tree map
        ? map.keys().stream()
            .map(key -> key + "=" + TreeJson.of(map.get(key)))
            .collect(Collectors.joining("\n"))
        : pod.text(path.replace("IPs", "IP"));
  }

  private String resource(Tree reference, Tree own) {
    Tree container =
        Pods.allContainers(pod).stream()
            .filter(one -> one.text("name").equals(reference.text("containerName")))
            .findFirst()
            .orElse(own);
    String path = reference.text("resource");
    Quantity amount = Quantity.parse(container.tree("resources").text(path));
    if (amount.amount().signum() == 0 && path.startsWith("limits.")) {
      String name = path.substring("limits.".length());
      amount = Quantity.parse(context.self().tree("status.allocatable").value(name));
    }
    Quantity divisor = Quantity.parse(reference.text("divisor"));
    return amount
        .amount()
        .divide(
            divisor.amount().signum() == 0 ? BigDecimal.ONE : divisor.amount(), 0, RoundingMode.UP)
        .toString();
  }

  /** Replaces each {@code $(NAME)} of a known variable, and {@code $$} by {@code $}. */
  static String expand(String text, Map<String, String> variables) {
    var expanded = new StringBuilder();
    Matcher found = REFERENCE.matcher(text);
    while (found.find()) {
      found.appendReplacement(
          bounded(expanded),
          Matcher.quoteReplacement(
              found.group(1) == null
                  ? "$"
                  : variables.getOrDefault(found.group(1), found.group())));
    }
    return found.appendTail(expanded).toString();
  }

  private static <T extends CharSequence> T bounded(T text) {
    if (text.length() > MAX_VALUE_CHARACTERS) {
      throw new PodInputs.Missing(
          "argument list too long: a variable or an argument has more than 128 KiB");
    }
    return text;
  }
}
