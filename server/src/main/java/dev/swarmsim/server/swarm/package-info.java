/** What the server does only for a swarm. Shared code calls it after asking for a capability. */
package dev.swarmsim.server.swarm;
