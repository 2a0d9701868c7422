/**
 * Service discovery and load balancing: resolves names to addresses, and routes a published port on
 * any node to a task.
 *
 * <p>Start at {@link dev.swarmsim.scheduler.mesh.Dns} or {@link
 * dev.swarmsim.scheduler.mesh.RoutingMesh}. Both work on the running tasks known to one node; each
 * task carries its service's name, virtual IPs and ports. The caller decides which tasks are known
 * and whether they are reachable. Source: libnetwork's {@code service_common} and {@code resolver}.
 */
package dev.swarmsim.scheduler.mesh;
