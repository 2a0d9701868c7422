/**
 * Faults between real clients and a served cluster. {@link dev.swarmsim.server.client.ClientFault}
 * lists them, and {@link dev.swarmsim.server.client.ClientNetwork} injects them for the control
 * port, the testkit and sweeps. What depends on the API is behind {@link
 * dev.swarmsim.server.client.ApiDialect}.
 *
 * <p>They act in front of the journal, so a replay repeats what the cluster received.
 */
package dev.swarmsim.server.client;
