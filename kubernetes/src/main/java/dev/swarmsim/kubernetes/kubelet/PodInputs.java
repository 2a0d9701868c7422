package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.object.AttachableDisk;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.PodAdmission;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The config maps, secrets, claims, volumes and drivers that one pod refers to. If a fetch fails,
 * the earlier version stays.
 */
final class PodInputs {
  /** Thrown when a container or a volume needs something that does not exist. */
  static final class Missing extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Missing(String message) {
      super(message, null, false, false);
    }
  }

  private final KubeletContext context;
  private final String namespace;
  private final Set<PodReference> references;
  private final Map<PodReference, Tree> fetched = new LinkedHashMap<>();
  private int open;

  PodInputs(KubeletContext context, Tree pod) {
    this.context = context;
    this.namespace = pod.namespace();
    this.references = PodReference.allOf(pod);
  }

  private static boolean isRootCertificate(PodReference reference) {
    return reference.kind() == ApiKind.CONFIG_MAP && reference.name().equals(PodAdmission.ROOT_CA);
  }

  /** Returns whether the pod refers to anything that users change. */
  boolean canChange() {
    return !references.stream().allMatch(PodInputs::isRootCertificate);
  }

  /**
   * Fetches everything, unless a fetch is in progress. The callback may run before this returns.
   */
  void refresh(Runnable done) {
    if (open == 0) {
      open = 1;
      references.forEach(reference -> fetch(reference, done));
      finishOne(done);
    }
  }

  private void fetch(PodReference reference, Runnable done) {
    if (isRootCertificate(reference) && context.rootCertificates().containsKey(namespace)) {
      fetched.put(reference, context.rootCertificates().get(namespace));
      return;
    }
    open++;
    context
        .client()
        .send(
            ApiRequest.get(
                    reference.kind(),
                    reference.kind().isNamespaced() ? namespace : "",
                    reference.name())
                .with("resourceVersion", "0"),
            result -> {
              if (result.succeeded()) {
                fetched.put(reference, result.body());
                if (isRootCertificate(reference)) {
                  context.rootCertificates().put(namespace, result.body());
                } else if (result.body().has("spec.volumeName")) {
                  fetch(
                      new PodReference(ApiKind.VOLUME, result.body().text("spec.volumeName")),
                      done);
                } else if (reference.kind() == ApiKind.VOLUME) {
                  AttachableDisk.of(result.body())
                      .ifPresent(
                          disk -> fetch(new PodReference(ApiKind.CSI_DRIVER, disk.driver()), done));
                }
              } else if (result.code() == 404) {
                fetched.remove(reference);
              }
              finishOne(done);
            });
  }

  private void finishOne(Runnable done) {
    if (--open == 0) {
      done.run();
    }
  }

  /** Returns the objects as they were last fetched. */
  List<Tree> versions() {
    return List.copyOf(fetched.values());
  }

  /** Returns the names of the disks that must be attached for the pod's claims. */
  List<String> disks() {
    return fetched.entrySet().stream()
        .filter(one -> one.getKey().kind() == ApiKind.VOLUME)
        .flatMap(one -> AttachableDisk.of(one.getValue()).stream())
        .filter(disk -> !get(ApiKind.CSI_DRIVER, disk.driver(), true).isOff("spec.attachRequired"))
        .map(AttachableDisk::name)
        .toList();
  }

  /**
   * Returns an object; empty if it is optional and does not exist.
   *
   * <p>Unlike in Kubernetes, a missing claim has the same message as a missing secret.
   */
  Tree get(ApiKind kind, String name, boolean optional) {
    Tree object = fetched.getOrDefault(new PodReference(kind, name), Tree.EMPTY);
    if (object.isEmpty() && !optional) {
      throw new Missing(
          "%s \"%s\" not found".formatted(kind.kind().toLowerCase(Locale.ROOT), name));
    }
    return object;
  }

  /** Returns the values of a config map or a secret as text. */
  Tree texts(ApiKind kind, String name, boolean optional) {
    Tree data = get(kind, name, optional).tree("data");
    return kind == ApiKind.SECRET
        ? data.mapValues((_, value) ->
            new String(Base64.getDecoder().decode(value.toString()), StandardCharsets.UTF_8))
        : data;
  }

  /** Returns the values of a config map or a secret in Base64. */
  Tree bytes(ApiKind kind, String name, boolean optional) {
    Tree object = get(kind, name, optional);
    return kind == ApiKind.SECRET
        ? object.tree("data")
        : object
            .tree("data")
            .mapValues((_, value) -> encode(value.toString()))
            .putAll(object.tree("binaryData"));
  }

  static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
