package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.apiserver.Webhooks;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.run.explain.Conclusion;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains which webhooks cannot be called, and what that does to writes. */
record WebhookReasons(ObjectCache objects) {

  Stream<Conclusion> ofAllWebhooks() {
    return Stream.of(ApiKind.MUTATING_WEBHOOKS, ApiKind.VALIDATING_WEBHOOKS)
        .flatMap(kind -> objects.all(kind).stream())
        .flatMap(this::ofWebhooks);
  }

  Stream<Conclusion> ofWebhooks(Tree configuration) {
    return configuration.trees("webhooks").stream()
        .flatMap(hook ->
            new Webhooks(objects)
                .failure(hook).stream()
                    .map(failure ->
                        new Conclusion(
                            "the webhook %s cannot be called (%s), so writes of %s %s"
                                .formatted(
                                    hook.text("name"),
                                    failure,
                                    hook.trees("rules").stream()
                                        .flatMap(rule -> rule.texts("resources").stream())
                                        .distinct()
                                        .collect(Collectors.joining(", ")),
                                    hook.text("failurePolicy").equals("Fail")
                                        ? "fail"
                                        : "pass unchecked"),
                            "failurePolicy: "
                                + hook.text("failurePolicy")
                                + " in "
                                + configuration.text("kind")
                                + " "
                                + configuration.name(),
                            "bring back a pod of the service "
                                + hook.text("clientConfig.service.name")
                                + "; if the webhook rejects its own pods, exclude them with"
                                + " namespaceSelector")));
  }
}
