/**
 * What kube-proxy and the cluster's DNS do with services, as one node knows them.
 *
 * <p>{@link ServiceRoutes} has both. It sends no traffic itself. {@link NetworkPolicies} is the
 * filter of a network plugin.
 */
package dev.swarmsim.kubernetes.proxy;
