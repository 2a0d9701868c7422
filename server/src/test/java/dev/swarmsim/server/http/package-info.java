/** Tests of the HTTP server with misbehaving clients, and of its resource limits. */
package dev.swarmsim.server.http;
