/**
 * The objects of Kubernetes, and the values in them.
 *
 * <p>Start with {@link Tree}: every object is one immutable tree. {@link Pods}, {@link Nodes},
 * {@link Owners}, {@link PodHostPort} and {@link Conditions} are views of its parts. {@link
 * Selector}, {@link Quantity}, {@link Times} and {@link CronSchedule} read the small languages in
 * its fields.
 *
 * <p>The package knows no kinds and no schema.
 */
package dev.swarmsim.kubernetes.object;
