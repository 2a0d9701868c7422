package dev.swarmsim.kubernetes.apiserver;

import dev.swarmsim.kubernetes.access.ApiUser;
import dev.swarmsim.kubernetes.access.Authorizer;
import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.AbsentPart;
import dev.swarmsim.kubernetes.rules.GatedFields;
import dev.swarmsim.kubernetes.rules.KindRules;
import dev.swarmsim.kubernetes.rules.LimitRanges;
import dev.swarmsim.kubernetes.rules.MetadataRules;
import dev.swarmsim.kubernetes.rules.Part;
import dev.swarmsim.kubernetes.rules.RuleTable;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ApiView;
import dev.swarmsim.kubernetes.schema.ResourceName;
import dev.swarmsim.kubernetes.security.PodSecurity;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Completes and checks the object of one write: the kind's rules, limit ranges, Pod Security,
 * roles, webhooks and quotas, in Kubernetes' order. A write that a stored session has acknowledged
 * is only completed.
 *
 * @param warnings receives those for the response
 */
record AdmissionChain(
    ApiRequest request,
    RequestKind served,
    KindRules rules,
    KindRules.Context context,
    Transactions writes,
    List<String> warnings) {
  /** Only the cluster's components write these so often, and nothing in them comes from a user. */
  private static final Set<ApiKind> TRUSTED =
      EnumSet.of(ApiKind.EVENT, ApiKind.LEASE, ApiKind.ENDPOINTS, ApiKind.ENDPOINT_SLICE);

  /** Returns a new object as it is to be stored, or throws an {@link ApiError}. */
  Tree create(Tree given) {
    ApiKind kind = request.kind();
    if (served.resource().namespaced()) {
      requireNamespace(given);
    }
    Tree object = kind == ApiKind.POD ? LimitRanges.withDefaults(given, context.objects()) : given;
    callWebhooks(ApiKind.MUTATING_WEBHOOKS, "CREATE", List.of(object));
    object = validated(rules.admit(pruned(object, Tree.EMPTY), context), Tree.EMPTY);
    if ((kind == ApiKind.POD || kind == ApiKind.CLAIM) && !request.isAcknowledged()) {
      LimitRanges.require(kind, object, context.objects());
    }
    confirm("CREATE", object, Tree.EMPTY);
    return object;
  }

  /** The same for the new version of an object. */
  Tree update(Tree given, Tree old) {
    callWebhooks(ApiKind.MUTATING_WEBHOOKS, "UPDATE", List.of(given, old));
    Tree object = pruned(given, old);
    boolean writesSpec =
        request.subresource().isEmpty()
            || request.subresource().equals("scale")
            || request.kind() == ApiKind.CUSTOM;
    if (writesSpec) {
      object = validated(rules.admitUpdate(object, old, context), old);
      object =
          rules.startsGeneration(object, old)
              ? object.with("metadata.generation", old.number("metadata.generation") + 1)
              : object;
      if (request.kind() == ApiKind.CLAIM
          && request.isFromUser()
          && isChecked()
          && !old.isDeleting()) {
        LimitRanges.require(ApiKind.CLAIM, object, context.objects());
      }
    } else if (request.subresource().equals("status")) {
      object = withValidStatus(rules.admitStatus(object, old, context), old);
    }
    confirm("UPDATE", object, old);
    if (writesSpec) {
      chargeQuotas(old, object);
    }
    return object;
  }

  /** Applies the webhooks to a write that brings no new version of its object. */
  void allow(String operation, Tree object) {
    callWebhooks(ApiKind.MUTATING_WEBHOOKS, operation, List.of(object));
    callWebhooks(ApiKind.VALIDATING_WEBHOOKS, operation, List.of(object));
  }

  void chargeQuotas(Tree old, Tree object) {
    if (!request.isAcknowledged()) {
      QuotaAdmission.charge(writes, request.kind(), old, object);
    }
  }

  private boolean isChecked() {
    return !request.isAcknowledged() && (request.isFromUser() || !TRUSTED.contains(request.kind()));
  }

  private void requireNamespace(Tree object) {
    Tree namespace =
        context
            .objects()
            .find(ApiKind.NAMESPACE, "", request.namespace())
            .orElseThrow(
                () -> ApiError.notFound(ApiKind.NAMESPACE.resource(), request.namespace()));
    if (namespace.isDeleting()) {
      throw ApiError.forbidden(
          served.resource(),
          object.name(),
          "unable to create new content in namespace %s because it is being terminated"
              .formatted(namespace.name()));
    }
  }

  /** Drops what Kubernetes drops from a user's object. */
  private Tree pruned(Tree given, Tree old) {
    if (!request.isFromUser() || request.isAcknowledged()) {
      return given;
    }
    Tree object = withDistinctOwners(given);
    return request.kind() == ApiKind.CUSTOM
        ? object
        : GatedFields.dropped(request.kind(), object, old, warnings::add);
  }

  private Tree withDistinctOwners(Tree object) {
    var owners = new LinkedHashSet<Tree>();
    var repeated = new ArrayList<String>();
    for (Tree owner : object.trees(Owners.PATH)) {
      if (!owners.add(owner)) {
        repeated.add(owner.text("uid"));
      }
    }
    if (repeated.isEmpty()) {
      return object;
    }
    warnings.add(
        ".metadata.ownerReferences contains duplicate entries; API server dedups owner references"
            + " in 1.20+, and may reject such requests as early as 1.24; please fix your requests;"
            + " duplicate UID(s) observed: "
            + String.join(", ", repeated));
    return object.with(Owners.PATH, List.copyOf(owners));
  }

  private Tree validated(Tree given, Tree old) {
    Tree object = served.normal(given);
    if (!isChecked()) {
      return object;
    }
    var errors = new FieldErrors();
    Part whole = Part.of(object, errors);
    MetadataRules.check(whole, old, rules);
    boolean changed =
        request.kind() == ApiKind.CUSTOM
            || !object.has("spec")
            || !object.get("spec").equals(old.get("spec"));
    if (changed) {
      rules.validate(whole, old, context);
    }
    if (!errors.isEmpty()
        && !request.isFromUser()
        && isInvalid(old.isEmpty() ? owner(object) : old)) {
      return object;
    }
    errors.throwFor(served.resource(), object.name());
    if (request.isFromUser()) {
      warnings.addAll(rules.advice(whole, old));
      warnings.addAll(SimAnnotations.warnings(object));
      if (changed) {
        warnings.addAll(rules.warnings(object));
        AbsentPart.neededBy(request.kind(), object).forEach(part -> warnings.add(part.warning()));
      }
    }
    return object;
  }

  private Tree owner(Tree object) {
    Tree reference = Owners.controller(object);
    return ApiKind.of(reference)
        .flatMap(kind -> context.objects().find(kind, object.namespace(), reference.text("name")))
        .orElse(Tree.EMPTY);
  }

  /**
   * Returns whether a stored object breaks today's rules, as one of an old session can. Controllers
   * may still update it and create its dependents, so that it runs as it did then.
   */
  private boolean isInvalid(Tree stored) {
    var errors = new FieldErrors();
    ApiKind.of(stored)
        .filter(kind -> kind != ApiKind.CUSTOM)
        .map(RuleTable::of)
        .ifPresent(own -> {
          MetadataRules.check(Part.of(stored, errors), Tree.EMPTY, own);
          own.validate(Part.of(stored, errors), Tree.EMPTY, context);
        });
    return !errors.isEmpty();
  }

  private Tree withValidStatus(Tree object, Tree old) {
    if (request.isFromUser() && isChecked()) {
      var errors = new FieldErrors();
      Part whole = Part.of(object, errors);
      MetadataRules.check(whole, old, rules);
      rules.validateStatus(whole.at("status"), old);
      errors.throwFor(served.resource(), object.name());
    }
    return object;
  }

  private void confirm(String operation, Tree object, Tree old) {
    if (!request.isAcknowledged()) {
      if (request.subresource().isEmpty()
          && !request.options().has(ApiRequest.WITHOUT_POD_SECURITY)) {
        warnings.addAll(new PodSecurity(context.objects()).admit(request.kind(), object, old));
      }
      rules.confirm(object, old, context);
    }
    // A role or a binding may not grant more than the request's user has.
    if (served.resource().group().equals(ApiKind.ROLE.resource().group())
        && !object.without("metadata").equals(old.without("metadata"))) {
      new Authorizer(context.objects()).requireHeld(ApiUser.of(request), request.kind(), object);
    }
    callWebhooks(
        ApiKind.VALIDATING_WEBHOOKS,
        operation,
        old.isEmpty() ? List.of(object) : List.of(object, old));
  }

  private void callWebhooks(ApiKind configurations, String operation, List<Tree> versions) {
    if (!context.objects().unsorted(configurations).isEmpty() && !request.isAcknowledged()) {
      ResourceName resource =
          ApiView.of(request.kind(), request.option("apiVersion"))
              .map(ApiView::resource)
              .orElse(served.resource());
      new Webhooks(context.objects())
          .apply(
              configurations,
              new Webhooks.Write(operation, resource, request.subresource(), versions),
              warnings);
    }
  }
}
