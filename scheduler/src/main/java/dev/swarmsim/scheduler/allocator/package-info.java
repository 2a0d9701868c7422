/**
 * Allocates resources that must be unique in a swarm: subnets, addresses, VXLAN ids and published
 * ports.
 *
 * <p>Start at {@link dev.swarmsim.scheduler.allocator.Allocator}, one of the leader's control
 * loops. Allocations are stored in the objects themselves, and each new leader rebuilds its
 * in-memory state from them. {@link dev.swarmsim.scheduler.allocator.AllocationExplanation} derives
 * from the same objects why an allocation is blocked.
 *
 * <p>IPv6 addresses are not allocated. Source: SwarmKit, {@code manager/allocator}, and
 * libnetwork's {@code ipam}.
 */
package dev.swarmsim.scheduler.allocator;
