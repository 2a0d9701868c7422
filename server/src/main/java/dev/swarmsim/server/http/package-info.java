/**
 * HTTP server on Netty with the features that Docker clients need: keep-alive, streamed responses,
 * connection upgrade, TLS and Unix sockets.
 *
 * <p>Start at {@link dev.swarmsim.server.http.HttpServer}; {@code ConnectionHandler} runs one
 * connection. This package has no routes and does not depend on the simulator.
 */
package dev.swarmsim.server.http;
