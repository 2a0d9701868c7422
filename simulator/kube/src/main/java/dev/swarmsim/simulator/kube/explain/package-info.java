/**
 * Explains the present state of workloads, pods, nodes and the control plane. Start at {@code
 * KubeReasons}. The outlooks say what will happen next, also for the drawing and for {@code
 * compare}.
 *
 * <p>{@link AccountReasons}, {@link TrafficReasons}, {@link WebhookReasons} and {@link
 * AutoscalerReasons} cover the policies, and {@link ProgramAssumptions} the programs that do not
 * run.
 */
package dev.swarmsim.simulator.kube.explain;
