package dev.swarmsim.scheduler.control;

import dev.swarmsim.scheduler.model.ConfigReference;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.FileTarget;
import dev.swarmsim.scheduler.model.SecretReference;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Validates a service's secret and config references, in isolation and against the store (SwarmKit,
 * {@code controlapi/service.go}).
 */
final class PayloadReferences {
  private PayloadReferences() {}

  /** Checks that each reference names an object and a unique target file. */
  static void check(ContainerSpec container) {
    var files = new TreeMap<String, String>();
    for (SecretReference reference : container.getSecretsList()) {
      requireNamed("secret", reference.getSecretId(), reference.getSecretName());
      requireFile("secret", reference.hasFile(), reference.getFile());
      requireFreeFile("secret", files, reference.getSecretName(), reference.getFile());
    }
    files.clear();
    for (ConfigReference reference : container.getConfigsList()) {
      requireNamed("config", reference.getConfigId(), reference.getConfigName());
      if (reference.hasFile()) {
        requireFile("config", true, reference.getFile());
        requireFreeFile("config", files, reference.getConfigName(), reference.getFile());
      }
    }
    String credentials = container.getPrivileges().getCredentialSpec().getConfigId();
    if (!credentials.isEmpty()
        && container.getConfigsList().stream()
            .noneMatch(config -> !config.hasFile() && config.getConfigId().equals(credentials))) {
      throw ControlException.invalid(
          "CredentialSpec references config '"
              + credentials
              + "', but that config isn't in config references with RuntimeTarget");
    }
  }

  /** Checks that each referenced object exists under the given name. */
  static void requireStored(StoreView view, ServiceSpec spec) {
    var container = spec.getTask().getContainer();
    var missing = new ArrayList<String>();
    for (SecretReference reference : container.getSecretsList()) {
      var stored = view.get(ObjectKind.SECRET, reference.getSecretId());
      if (stored.map(ObjectKind.SECRET::name).filter(reference.getSecretName()::equals).isEmpty()) {
        missing.add(reference.getSecretName());
      }
    }
    requireNoneMissing("secret", missing);
    missing.clear();
    for (ConfigReference reference : container.getConfigsList()) {
      var stored = view.get(ObjectKind.CONFIG, reference.getConfigId());
      if (stored.map(ObjectKind.CONFIG::name).filter(reference.getConfigName()::equals).isEmpty()) {
        missing.add(reference.getConfigName());
      }
    }
    requireNoneMissing("config", missing);
  }

  private static void requireNoneMissing(String noun, List<String> missing) {
    if (!missing.isEmpty()) {
      throw ControlException.invalid(
          noun + (missing.size() == 1 ? "" : "s") + " not found: " + String.join(", ", missing));
    }
  }

  private static void requireNamed(String noun, String id, String name) {
    if (id.isEmpty() || name.isEmpty()) {
      throw ControlException.invalid("malformed " + noun + " reference");
    }
  }

  private static void requireFile(String noun, boolean given, FileTarget file) {
    if (!given) {
      throw ControlException.invalid("malformed " + noun + " reference, no target provided");
    }
    if (file.getName().isEmpty()) {
      throw ControlException.invalid(
          "malformed file " + noun + " reference, invalid target file name provided");
    }
  }

  private static void requireFreeFile(
      String noun, Map<String, String> taken, String name, FileTarget file) {
    String before = taken.putIfAbsent(file.getName(), name);
    if (before != null) {
      throw ControlException.invalid(
          "%s references '%s' and '%s' have a conflicting target: '%s'"
              .formatted(noun, before, name, file.getName()));
    }
  }
}
