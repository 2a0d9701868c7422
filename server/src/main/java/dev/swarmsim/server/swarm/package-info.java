/**
 * What the server does only for a swarm. Shared code calls it after asking for a capability.
 * Internal: not a supported API.
 */
package dev.swarmsim.server.swarm;
