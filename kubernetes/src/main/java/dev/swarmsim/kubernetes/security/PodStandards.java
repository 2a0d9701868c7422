package dev.swarmsim.kubernetes.security;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks one pod against the Pod Security Standards. The messages, their order, and the versions in
 * which rules came are those of {@code pod-security-admission/policy} 1.34.
 */
public final class PodStandards {
  /** The start of the deprecated annotation with the AppArmor profile of a container. */
  public static final String APP_ARMOR = "container.apparmor.security.beta.kubernetes.io/";

  private static final List<String> DEFAULT_CAPABILITIES =
      List.of(
          "AUDIT_WRITE",
          "CHOWN",
          "DAC_OVERRIDE",
          "FOWNER",
          "FSETID",
          "KILL",
          "MKNOD",
          "NET_BIND_SERVICE",
          "SETFCAP",
          "SETGID",
          "SETPCAP",
          "SETUID",
          "SYS_CHROOT");
  private static final List<String> SAFE_VOLUMES =
      List.of(
          "configMap",
          "csi",
          "downwardAPI",
          "emptyDir",
          "ephemeral",
          "image",
          "persistentVolumeClaim",
          "projected",
          "secret");
  private static final List<String> HANDLERS =
      List.of(
          "livenessProbe",
          "readinessProbe",
          "startupProbe",
          "lifecycle.postStart",
          "lifecycle.preStop");

  /** With the minor version from which each is allowed. */
  private static final Tree SAFE_SYSCTLS =
      Tree.of(
          "kernel.shm_rmid_forced", 0,
          "net.ipv4.ip_local_port_range", 0,
          "net.ipv4.ip_unprivileged_port_start", 0,
          "net.ipv4.ping_group_range", 0,
          "net.ipv4.tcp_syncookies", 0,
          "net.ipv4.ip_local_reserved_ports", 27,
          "net.ipv4.tcp_fin_timeout", 29,
          "net.ipv4.tcp_keepalive_intvl", 29,
          "net.ipv4.tcp_keepalive_probes", 29,
          "net.ipv4.tcp_keepalive_time", 29,
          "net.ipv4.tcp_rmem", 32,
          "net.ipv4.tcp_wmem", 32);

  /** A rule that a pod breaks, and where. */
  record Violation(String rule, String detail) {}

  private final Tree pod;
  private final Tree spec;
  private final SecurityLevel level;
  private final List<Tree> containers;
  private final List<Violation> violations = new ArrayList<>();

  private PodStandards(Tree pod, SecurityLevel level) {
    this.pod = pod;
    this.spec = pod.tree("spec");
    this.level = level;
    this.containers = Pods.allContainers(pod);
  }

  /** Returns the rules of a level that a pod or a template breaks. */
  static List<Violation> violations(Tree pod, SecurityLevel level) {
    if (level.isPrivileged()) {
      return List.of();
    }
    var check = new PodStandards(pod, level);
    check.baseline();
    check.restricted();
    return check.violations;
  }

  /** Returns whether every kubelet lets a pod set a parameter of the kernel. */
  public static boolean isSafeSysctl(String name) {
    return SAFE_SYSCTLS.get(name) != null;
  }

  /** Leaves out the three rules that the level {@code restricted} replaces with stricter ones. */
  private void baseline() {
    appArmor();
    if (!level.restrictsSince(22)) {
      report("non-default capabilities", addedCapabilities(DEFAULT_CAPABILITIES));
    }
    report(
        "host namespaces",
        joined(
            ", ",
            Stream.of("hostNetwork", "hostPID", "hostIPC")
                .filter(spec::flag)
                .map(field -> field + "=true")));
    if (!level.restrictsSince(0)) {
      report(
          "hostPath volumes",
          listed("volume", names(spec.trees("volumes"), one -> one.has("hostPath"))));
    }
    hostPorts();
    if (level.since(34)) {
      handlerHosts();
    }
    report(
        "privileged",
        clause(
            setters(one -> one.flag("privileged")),
            "must not set securityContext.privileged=true"));
    report("procMount", forbiddenValue("procMount", "Unmasked"));
    seLinux();
    if (!level.since(19)) {
      seccompAnnotations();
    } else if (!level.restrictsSince(19)) {
      report("seccompProfile", forbiddenValue("seccompProfile.type", "Unconfined"));
    }
    report(
        "forbidden sysctls",
        String.join(
            ", ",
            names(
                spec.trees("securityContext.sysctls"),
                one ->
                    !(SAFE_SYSCTLS.get(one.text("name")) instanceof Long minor
                        && level.since(minor.intValue())))));
    report(
        "hostProcess",
        clause(
            setters(one -> one.flag("windowsOptions.hostProcess")),
            "must not set securityContext.windowsOptions.hostProcess=true"));
  }

  private void restricted() {
    boolean linux = !(level.since(25) && spec.text("os.name").equals("windows"));
    if (level.restrictsSince(8) && linux) {
      report(
          "allowPrivilegeEscalation != false",
          clause(
              containersWith(one -> !one.isOff("allowPrivilegeEscalation")),
              "must set securityContext.allowPrivilegeEscalation=false"));
    }
    if (level.restrictsSince(22) && linux) {
      String kept =
          clause(
              containersWith(one -> !one.texts("capabilities.drop").contains("ALL")),
              "must set securityContext.capabilities.drop=[\"ALL\"]");
      report(
          "unrestricted capabilities",
          joined("; ", Stream.of(kept, addedCapabilities(List.of("NET_BIND_SERVICE")))));
    }
    if (level.restrictsSince(0)) {
      volumeTypes();
      String off =
          clause(
              setters(one -> one.isOff("runAsNonRoot")),
              "must not set securityContext.runAsNonRoot=false");
      report("runAsNonRoot != true", off.isEmpty() ? unset("runAsNonRoot", "=true") : off);
    }
    if (level.restrictsSince(23)) {
      report(
          "runAsUser=0",
          clause(setters(one -> one.number("runAsUser", 1) == 0), "must not set runAsUser=0"));
    }
    if (level.restrictsSince(19) && linux) {
      String off = forbiddenValue("seccompProfile.type", "Unconfined");
      report(
          "seccompProfile",
          off.isEmpty()
              ? unset("seccompProfile.type", " to \"RuntimeDefault\" or \"Localhost\"")
              : off);
    }
  }

  private void appArmor() {
    String setters = setters(one -> one.text("appArmorProfile.type").equals("Unconfined"));
    List<String> annotations =
        unconfined(pod.annotations().keys().stream().filter(key -> key.startsWith(APP_ARMOR)));
    var values = new ArrayList<String>(setters.isEmpty() ? List.of() : List.of("Unconfined"));
    values.addAll(annotations);
    report(
        plural("forbidden AppArmor profile", values),
        clause(
            joined(" and ", Stream.of(setters, plural("annotation", annotations))),
            "must not set AppArmor profile type to " + quoted(values)));
  }

  private void seccompAnnotations() {
    String domain = "seccomp.security.alpha.kubernetes.io/";
    List<String> annotations =
        unconfined(
            Stream.concat(
                Stream.of(domain + "pod"),
                containers.stream().map(one -> "container." + domain + one.text("name"))));
    report(
        "seccompProfile",
        clause(plural("forbidden annotation", annotations), String.join(", ", annotations)));
  }

  /**
   * Returns those of some annotations that turn a profile off. Their other valid values are
   * allowed.
   */
  private List<String> unconfined(Stream<String> keys) {
    return sorted(
        keys.filter(key -> pod.annotations().value(key).equals("unconfined"))
            .map(key -> key + "=\"unconfined\""));
  }

  private String addedCapabilities(List<String> allowed) {
    List<String> added =
        sorted(
            contexts()
                .flatMap(one -> one.texts("capabilities.add").stream())
                .filter(name -> !allowed.contains(name)));
    return clause(
        containersWith(one -> !allowed.containsAll(one.texts("capabilities.add"))),
        "must not include " + quoted(added) + " in securityContext.capabilities.add");
  }

  private void hostPorts() {
    Function<Tree, Stream<String>> ports =
        container ->
            container.trees("ports").stream()
                .filter(port -> port.has("hostPort"))
                .map(port -> Long.toString(port.number("hostPort")));
    List<String> all = sorted(containers.stream().flatMap(ports));
    report(
        "hostPort",
        uses(
            "container",
            users(containers, ports),
            plural("hostPort", all) + " " + String.join(", ", all)));
  }

  private void handlerHosts() {
    Function<Tree, Stream<String>> hosts =
        container ->
            HANDLERS.stream()
                .map(container::tree)
                .map(handler -> handler.text("httpGet.host", handler.text("tcpSocket.host")))
                .filter(host -> !host.isEmpty());
    String rule = "probe or lifecycle host";
    report(
        rule,
        uses(
            "container",
            sorted(users(containers, hosts).stream()),
            listed(rule, sorted(containers.stream().flatMap(hosts)))));
  }

  private void volumeTypes() {
    Function<Tree, Stream<String>> types =
        volume ->
            volume.without("name").keys().stream().filter(type -> !SAFE_VOLUMES.contains(type));
    List<Tree> volumes = spec.trees("volumes");
    report(
        "restricted volume types",
        uses(
            "volume",
            users(volumes, types),
            listed("restricted volume type", sorted(volumes.stream().flatMap(types)))));
  }

  private void seLinux() {
    Predicate<String> forbidden =
        type ->
            !type.matches(
                level.since(31)
                    ? "|container_(init_|kvm_|engine_)?t"
                    : "|container_(init_|kvm_)?t");
    String types =
        listed(
            "type",
            sorted(contexts().map(one -> one.text("seLinuxOptions.type")).filter(forbidden)));
    Stream<String> fields =
        Stream.of("user", "role")
            .filter(field -> contexts().anyMatch(one -> one.has("seLinuxOptions." + field)))
            .map(field -> field + " may not be set");
    report(
        "seLinuxOptions",
        clause(
            setters(one ->
                forbidden.test(one.text("seLinuxOptions.type"))
                    || one.has("seLinuxOptions.user")
                    || one.has("seLinuxOptions.role")),
            "set forbidden securityContext.seLinuxOptions: "
                + joined("; ", Stream.concat(Stream.of(types), fields))));
  }

  // ---- Parts of messages. Each is empty if it has no subject, and an empty one is not reported.

  private void report(String rule, String detail) {
    if (!detail.isEmpty()) {
      violations.add(new Violation(rule, detail));
    }
  }

  private Stream<Tree> contexts() {
    return Stream.concat(Stream.of(spec), containers.stream())
        .map(one -> one.tree("securityContext"));
  }

  /** Names the containers whose security context meets a condition. */
  private String containersWith(Predicate<Tree> condition) {
    return listed(
        "container", names(containers, one -> condition.test(one.tree("securityContext"))));
  }

  /** The same, with the pod itself. */
  private String setters(Predicate<Tree> condition) {
    return joined(
        " and ",
        Stream.of(
            condition.test(spec.tree("securityContext")) ? "pod" : "", containersWith(condition)));
  }

  private String forbiddenValue(String field, String value) {
    return clause(
        setters(one -> one.text(field).equals(value)),
        "must not set securityContext.%s to \"%s\"".formatted(field, value));
  }

  private String unset(String field, String demand) {
    String lacking =
        containersWith(one -> !one.has(field) && !spec.tree("securityContext").has(field));
    return lacking.isEmpty()
        ? ""
        : "pod or " + lacking + " must set securityContext." + field + demand;
  }

  private static List<String> names(List<Tree> items, Predicate<Tree> condition) {
    return items.stream().filter(condition).map(one -> one.text("name")).toList();
  }

  private static List<String> users(List<Tree> items, Function<Tree, Stream<String>> used) {
    return names(items, one -> used.apply(one).findAny().isPresent());
  }

  private static String uses(String noun, List<String> names, String what) {
    return clause(listed(noun, names), (names.size() == 1 ? "uses " : "use ") + what);
  }

  private static String clause(String subject, String rest) {
    return subject.isEmpty() ? "" : subject + " " + rest;
  }

  private static String listed(String noun, List<String> items) {
    return clause(plural(noun, items), quoted(items));
  }

  private static String plural(String noun, List<String> items) {
    return items.isEmpty() ? "" : items.size() == 1 ? noun : noun + "s";
  }

  private static String quoted(List<String> items) {
    return "\"" + String.join("\", \"", items) + "\"";
  }

  private static String joined(String separator, Stream<String> parts) {
    return parts.filter(part -> !part.isEmpty()).collect(Collectors.joining(separator));
  }

  private static List<String> sorted(Stream<String> texts) {
    return texts.distinct().sorted().toList();
  }
}
