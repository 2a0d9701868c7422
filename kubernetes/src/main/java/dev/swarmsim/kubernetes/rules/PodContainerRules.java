package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Validates the containers of a pod's spec.
 *
 * @param volumes the valid ones, by name
 */
record PodContainerRules(Part spec, Map<String, Tree> volumes) {
  private static final List<String> HANDLERS =
      List.of("exec", "httpGet", "tcpSocket", "grpc", "sleep");

  /**
   * {@link GatedFields} leaves only the policy of a sidecar, unless the stored object has others.
   */
  private static void checkRestartPolicy(Part container) {
    container.optionalOf("restartPolicy", "Always", "Never", "OnFailure");
  }

  void check() {
    var names = new LinkedHashSet<Object>();
    spec.at("containers").required();
    spec.each(
        "containers",
        container -> {
          checkCommon(container);
          container.at("name").unique(names);
          checkHooks(container);
          checkRestartPolicy(container);
        });
    var hostPorts = new LinkedHashSet<Object>();
    spec.each("containers", container -> checkHostPorts(container, hostPorts));
    spec.each(
        "initContainers",
        container -> {
          checkCommon(container);
          checkRestartPolicy(container);
          if (container.has("name") || names.contains("")) {
            container.at("name").unique(names);
          }
          // They run one after the other, so each has the host's ports to itself.
          checkHostPorts(
              spec.at("initContainers").showing(List.of(container.value())).items().getFirst(),
              new LinkedHashSet<>());
          if (Pods.isSidecar(container.tree())) {
            checkHooks(container);
          } else {
            Stream.concat(Stream.of("lifecycle"), PodDefaults.PROBES.stream())
                .forEach(field ->
                    container
                        .at(field)
                        .absentIf(
                            true,
                            "may not be set for init containers without restartPolicy=Always"));
          }
        });
  }

  private static void checkHostPorts(Part container, Set<Object> taken) {
    container.each(
        "ports",
        port ->
            port.ifSet(
                "hostPort",
                number ->
                    number
                        .showing(
                            port.text("protocol")
                                + "/"
                                + port.text("hostIP")
                                + "/"
                                + number.number())
                        .unique(taken)));
  }

  private void checkCommon(Part container) {
    container.at("name").requiredAs(NameRules::label);
    container.at("image").required();
    container.at("terminationMessagePolicy").oneOf("File", "FallbackToLogsOnError");
    var portNames = new LinkedHashSet<Object>();
    container.each(
        "ports",
        port -> {
          if (port.has("name") && port.at("name").matches(NameRules::portName)) {
            port.at("name").unique(portNames);
          }
          if (port.at("containerPort").required()) {
            AddressRules.checkPort(port.at("containerPort"));
          }
          port.ifSet("hostPort", AddressRules::checkPort);
          AddressRules.checkProtocol(port);
        });
    container.each("env", PodContainerRules::checkVariable);
    container.each(
        "envFrom", source -> checkVariables(source, container.at("envFrom").showing("")));
    container.ifSet("volumeMounts", mounts -> checkMounts(mounts, container));
    container.each("volumeDevices", device -> checkDevice(device, container));
    container.at("imagePullPolicy").oneOf("Always", "IfNotPresent", "Never");
    container.ifSet("resources", ResourceRules::check);
    container.each("resources.claims", this::checkClaim);
    container.ifSet("resizePolicy", this::checkResizing);
    container.ifSet("securityContext", context -> SecurityRules.checkContainer(context, spec));
  }

  private static void checkVariable(Part variable) {
    variable.at("name").requiredAs(NameRules::variable);
    variable.ifSet(
        "valueFrom",
        source -> {
          source.ifSet("fieldRef", reference -> DownwardRules.checkField(reference, false));
          source.ifSet(
              "resourceFieldRef", reference -> DownwardRules.checkResource(reference, false));
          for (String kind : List.of("configMapKeyRef", "secretKeyRef")) {
            source.ifSet(
                kind,
                reference -> {
                  reference.at("name").matches(NameRules::subdomain);
                  reference.at("key").requiredAs(NameRules::configKey);
                });
          }
          if (source.tree().isEmpty()) {
            source
                .showing("")
                .invalid(
                    "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef` or"
                        + " `secretKeyRef`");
          } else if (variable.has("value")) {
            source.showing("").invalid("may not be specified when `value` is not empty");
          } else if (source.tree().size() > 1) {
            source.showing("").invalid("may not have more than one field specified at a time");
          }
        });
  }

  private static void checkVariables(Part source, Part list) {
    source.optional("prefix", NameRules::variable);
    List<String> kinds = Stream.of("configMapRef", "secretRef").filter(source::has).toList();
    kinds.forEach(
        kind -> source.at(kind + ".name").requiredAs(NameRules.prefixOf(NameRules::subdomain)));
    list.invalidIf(kinds.isEmpty(), "must specify one of: `configMapRef` or `secretRef`");
    list.invalidIf(kinds.size() > 1, "may not have more than one field specified at a time");
  }

  private static boolean lists(Part container, String list, String field, Part value) {
    return container.has(list)
        && container.tree().trees(list).stream().anyMatch(one -> value.is(one.text(field)));
  }

  private void checkMounts(Part mounts, Part container) {
    var paths = new TreeSet<String>();
    for (Part mount : mounts.items()) {
      Part name = mount.at("name");
      Part path = mount.at("mountPath");
      name.required();
      if (!volumes.containsKey(name.text())) {
        mount.errors().notFound(name.path(), name.text(), "");
      }
      path.required();
      path.asText().invalidIf(!paths.add(path.text()), "must be unique");
      name.invalidIf(
          lists(container, "volumeDevices", "name", name),
          "must not already exist in volumeDevices");
      path.invalidIf(
          lists(container, "volumeDevices", "devicePath", path),
          "must not already exist as a path in volumeDevices");
      // Kubernetes leaves the index out of the other paths.
      Part unnumbered = mounts.showing(mount.value());
      unnumbered.optional("subPath", NameRules::relativePath);
      mount
          .at("subPathExpr")
          .invalidIf(
              mount.has("subPathExpr") && mount.has("subPath"),
              "subPathExpr and subPath are mutually exclusive");
      unnumbered.optional("subPathExpr", NameRules::relativePath);
      unnumbered.ifSet(
          "mountPropagation",
          mode -> {
            mode.oneOf("Bidirectional", "HostToContainer", "None");
            mode.forbiddenIf(
                mode.is("Bidirectional") && !container.flag("securityContext.privileged"),
                "Bidirectional mount propagation is available only to privileged containers");
          });
      unnumbered.ifSet(
          "recursiveReadOnly",
          mode -> {
            mode.oneOf("Disabled", "Enabled", "IfPossible");
            boolean enabled = mode.is("Enabled") || mode.is("IfPossible");
            mode.forbiddenIf(
                enabled && !mount.flag("readOnly"), "may only be specified when readOnly is true");
            mode.forbiddenIf(
                enabled && !mount.tree().text("mountPropagation", "None").equals("None"),
                "may only be specified when mountPropagation is None or not specified");
          });
    }
  }

  private void checkDevice(Part device, Part container) {
    Part name = device.at("name");
    Part path = device.at("devicePath");
    Tree volume = volumes.get(name.text());
    name.required();
    if (volume == null) {
      device.errors().notFound(name.path(), name.text(), "");
    } else {
      name.invalidIf(
          !volume.has("persistentVolumeClaim") && !volume.has("ephemeral"),
          "can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode");
    }
    path.required();
    path.invalidIf(
        !NameRules.withoutBacksteps(path.text()).isEmpty(), "can not contain backsteps ('..')");
    name.invalidIf(
        lists(container, "volumeMounts", "name", name), "must not already exist in volumeMounts");
    path.invalidIf(
        lists(container, "volumeMounts", "mountPath", path),
        "must not already exist as a path in volumeMounts");
  }

  private void checkClaim(Part claim) {
    List<String> known =
        spec.tree().trees("resourceClaims").stream().map(one -> one.text("name")).sorted().toList();
    if (claim.showing(claim.text("name")).required() && !known.contains(claim.text("name"))) {
      claim
          .errors()
          .notFound(
              claim.path(),
              claim.text("name"),
              "must be one of the names in pod.spec.resourceClaims"
                  + (known.isEmpty() ? " which is empty" : ": " + String.join(", ", known)));
    }
  }

  private void checkResizing(Part policies) {
    var names = new LinkedHashSet<Object>();
    for (Part policy : policies.items()) {
      policy.showing(policy.text("resourceName")).unique(names);
      Part name = policies.showing(policy.text("resourceName"));
      Part restart = policies.showing(policy.text("restartPolicy"));
      if (name.required()) {
        name.oneOf("cpu", "memory");
      }
      if (restart.required()) {
        restart.oneOf("NotRequired", "RestartContainer");
      }
      restart.invalidIf(
          spec.text("restartPolicy").equals("Never") && !restart.is("NotRequired"),
          "must be 'NotRequired' when `restartPolicy` is 'Never'");
    }
  }

  private void checkHooks(Part container) {
    container.ifSet("lifecycle.postStart", this::checkHandler);
    container.ifSet("lifecycle.preStop", this::checkHandler);
    for (String name : PodDefaults.PROBES) {
      container.ifSet(
          name,
          probe -> {
            checkHandler(probe);
            probe.notNegative(
                "initialDelaySeconds",
                "timeoutSeconds",
                "periodSeconds",
                "successThreshold",
                "failureThreshold");
            probe.ifSet(
                "terminationGracePeriodSeconds",
                seconds -> seconds.positive("must be greater than 0"));
            if (name.equals("readinessProbe")) {
              probe.ifSet(
                  "terminationGracePeriodSeconds",
                  seconds -> seconds.invalid("must not be set for readinessProbes"));
            } else {
              probe
                  .at("successThreshold")
                  .invalidIf(probe.number("successThreshold") != 1, "must be 1");
            }
          });
    }
  }

  private void checkHandler(Part handler) {
    List<String> types = HANDLERS.stream().filter(handler::has).toList();
    handler.requiredIf(types.isEmpty(), "must specify a handler type");
    for (String type : types) {
      Part action = handler.at(type);
      if (!type.equals(types.getFirst())) {
        action.forbiddenIf(true, "may not specify more than 1 handler type");
      } else if (type.equals("exec")) {
        action.at("command").required();
      } else if (type.equals("sleep")) {
        long grace = spec.number("terminationGracePeriodSeconds");
        long seconds = action.number("seconds");
        action
            .showing(seconds)
            .invalidIf(
                seconds < 0 || seconds > grace,
                "must be non-negative and less than terminationGracePeriodSeconds (" + grace + ")");
      } else {
        AddressRules.checkPort(action.at("port"));
        action.optionalOf("scheme", "HTTP", "HTTPS");
        action.each(
            "httpHeaders",
            header ->
                action.at("httpHeaders").showing(header.text("name")).matches(NameRules::header));
      }
    }
  }
}
