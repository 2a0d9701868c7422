package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.security.PodStandards;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Validates the security contexts of a pod and of its containers. */
final class SecurityRules {
  private static final String SEGMENT = "[a-z0-9]([-_a-z0-9]*[a-z0-9])?";
  private static final Pattern SYSCTL =
      Pattern.compile("^(" + SEGMENT + "[\\./])*" + SEGMENT + "$");

  private SecurityRules() {}

  static void checkPod(Part spec) {
    Part context = spec.at("securityContext");
    checkIds(context, "fsGroup", "runAsUser", "runAsGroup");
    context.each("supplementalGroups", id -> id.between(0, Integer.MAX_VALUE));
    context
        .at("shareProcessNamespace")
        .showing(true)
        .invalidIf(
            spec.flag("shareProcessNamespace") && spec.flag("hostPID"),
            "ShareProcessNamespace and HostPID cannot both be enabled");
    var names = new LinkedHashSet<Object>();
    context.each("sysctls", sysctl -> checkSysctl(sysctl.at("name"), spec, names));
    context.optionalOf("fsGroupChangePolicy", "Always", "OnRootMismatch");
    context.ifSet("seccompProfile", SecurityRules::checkSeccomp);
    context.ifSet("appArmorProfile", SecurityRules::checkAppArmor);
    context.optionalOf("supplementalGroupsPolicy", "Merge", "Strict");
    context.optionalOf("seLinuxChangePolicy", "Recursive");
  }

  private static void checkSysctl(Part name, Part spec, Set<Object> earlier) {
    if (!name.required()) {
      return;
    } else if (name.text().length() > 253 || !SYSCTL.matcher(name.text()).matches()) {
      name.invalid("must have at most 253 characters and match regex " + SYSCTL);
    } else {
      name.unique(earlier);
    }
    name.invalidIf(
        spec.flag("hostNetwork") && name.text().matches("net[./].*"),
        "may not be specified when 'hostNetwork' is true");
    name.invalidIf(
        spec.flag("hostIPC")
            && name.text().matches("kernel[./](sem|(shm|msg).*)|fs[./]mqueue[./].*"),
        "may not be specified when 'hostIPC' is true");
  }

  static void checkContainer(Part context, Part spec) {
    checkIds(context, "runAsUser", "runAsGroup");
    context.optionalOf("procMount", "Default", "Unmasked");
    context
        .at("procMount")
        .invalidIf(
            context.text("procMount").equals("Unmasked") && !spec.tree().isOff("hostUsers"),
            "`hostUsers` must be false to use `Unmasked`");
    context.ifSet("seccompProfile", SecurityRules::checkSeccomp);
    if (context.tree().isOff("allowPrivilegeEscalation")) {
      Part whole = context.asStruct("SecurityContext");
      String prefix = "cannot set `allowPrivilegeEscalation` to false and ";
      whole.invalidIf(context.flag("privileged"), prefix + "`privileged` to true");
      whole.invalidIf(
          context.tree().texts("capabilities.add").contains("CAP_SYS_ADMIN"),
          prefix + "`capabilities.Add` CAP_SYS_ADMIN");
    }
    context.ifSet("appArmorProfile", SecurityRules::checkAppArmor);
  }

  private static void checkIds(Part context, String... fields) {
    for (String field : fields) {
      context.ifSet(field, id -> id.between(0, Integer.MAX_VALUE));
    }
  }

  private static void checkSeccomp(Part profile) {
    if (profile.at("type").required("type is required when seccompProfile is set")) {
      profile.at("type").oneOf("Localhost", "RuntimeDefault", "Unconfined");
    }
    Part file = profile.at("localhostProfile");
    if (profile.at("type").is("Localhost")) {
      file.requiredIf(!file.isSet(), "must be set when seccomp type is Localhost");
      file.matches(NameRules::relativePath);
    } else {
      file.showing(profile.value())
          .asStruct("SeccompProfile")
          .invalidIf(file.isSet(), "can only be set when seccomp type is Localhost");
    }
  }

  private static void checkAppArmor(Part profile) {
    Part type = profile.at("type");
    Part file = profile.at("localhostProfile");
    if (type.is("Localhost")) {
      file.required("must be set when AppArmor type is Localhost");
      file.invalidIf(!file.is(file.text().strip()), "must not be padded with whitespace");
    } else if (type.is("RuntimeDefault") || type.is("Unconfined")) {
      file.invalidIf(file.isSet(), "can only be set when AppArmor type is Localhost");
    } else if (type.required("type is required when appArmorProfile is set")) {
      type.oneOf("Localhost", "RuntimeDefault", "Unconfined");
    }
  }

  /**
   * Returns the profile that a pod's deprecated annotation gives a container; else the empty tree.
   */
  static Tree annotatedAppArmor(Tree pod, Tree container) {
    String value = pod.annotations().value(PodStandards.APP_ARMOR + container.text("name"));
    return switch (value) {
      case "unconfined" -> Tree.of("type", "Unconfined");
      case "runtime/default" -> Tree.of("type", "RuntimeDefault");
      default ->
          value.matches("localhost/\\S+")
              ? Tree.of(
                  "type", "Localhost", "localhostProfile", value.substring("localhost/".length()))
              : Tree.EMPTY;
    };
  }
}
