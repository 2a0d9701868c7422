/**
 * The former name of the in-process kubectl, which is now in {@code simulator.kubectl}. Internal:
 * not a supported API.
 */
package dev.swarmsim.simulator.kube.kubectl;
