/**
 * The rules of each kind: defaults, validation, admission and warnings.
 *
 * <p>Start with {@link RuleTable}, which has the {@link KindRules} of every kind. {@link
 * PodSpecRules} is shared by pods and all templates. {@link StoredRules} has the kinds without
 * effect. {@link ResourceUse} is what quotas count.
 *
 * <p>Defaults and messages are those of Kubernetes 1.34. The checks cover what the simulation
 * depends on and what people get wrong, plus every required field and list of values in the schema.
 * Kubernetes has more.
 */
package dev.swarmsim.kubernetes.rules;
