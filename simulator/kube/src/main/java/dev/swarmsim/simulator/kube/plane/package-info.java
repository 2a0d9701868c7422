/**
 * The processes of a control-plane node, except etcd.
 *
 * <p>{@link ApiServerProcess} serves components and the HTTP edge, and {@link StreamProxy} passes
 * logs and execs on to kubelets. An {@link ElectedProcess} is a controller manager or a scheduler.
 * {@link PlaneEvents} passes what happens to listeners, and to the checks of each {@link
 * StoreHistory}.
 */
package dev.swarmsim.simulator.kube.plane;
