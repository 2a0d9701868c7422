package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.object.AttachableDisk;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.stream.Stream;

/**
 * The table of what Kubernetes' default controllers and admission plug-ins do for some objects, and
 * the simulation does not. Such an object gets a warning, and advice that involves it is undecided.
 */
public enum AbsentPart {
  EPHEMERAL_VOLUMES("the claims of ephemeral volumes", "such a volume is an empty directory"),
  INLINE_DISKS(
      "the attaching of disks that a pod names without a claim",
      "such a disk is an empty directory on any node"),
  RESOURCE_CLAIMS("the allocation of devices for resource claims", "the pod starts on any node"),
  VOLUME_ATTRIBUTES("volume attributes classes", "the claim is treated like one without"),
  MOUNTABLE_SECRETS(
      "the annotation kubernetes.io/enforce-mountable-secrets",
      "pods of this account may use any secret");

  private final String subject;
  private final String instead;

  AbsentPart(String subject, String instead) {
    this.subject = subject;
    this.instead = instead;
  }

  /** Returns those that an object, or the template of its pods, relies on. */
  public static List<AbsentPart> neededBy(ApiKind kind, Tree object) {
    return Stream.of(values()).filter(part -> part.isNeededBy(kind, object)).toList();
  }

  private boolean isNeededBy(ApiKind kind, Tree object) {
    Tree spec = kind.podTemplate(object).tree("spec");
    return switch (this) {
      case EPHEMERAL_VOLUMES ->
          spec.trees("volumes").stream().anyMatch(one -> one.has("ephemeral"));
      case INLINE_DISKS -> spec.trees("volumes").stream().anyMatch(AttachableDisk::isBuiltIn);
      case RESOURCE_CLAIMS -> spec.has("resourceClaims");
      case VOLUME_ATTRIBUTES ->
          kind == ApiKind.CLAIM && !object.text("spec.volumeAttributesClassName").isEmpty();
      case MOUNTABLE_SECRETS ->
          kind == ApiKind.SERVICE_ACCOUNT
              && object.annotations().get("kubernetes.io/enforce-mountable-secrets")
                  instanceof String value
              && !value.equals("false");
    };
  }

  /** Returns what is absent, as a noun phrase. */
  public String subject() {
    return subject;
  }

  /** Returns the warning for an object that relies on it. */
  public String warning() {
    return "swarmsim does not simulate " + subject + "; " + instead;
  }
}
