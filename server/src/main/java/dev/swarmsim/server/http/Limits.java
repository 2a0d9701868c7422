package dev.swarmsim.server.http;

import java.time.Duration;

/**
 * Size, time and connection limits of the HTTP server.
 *
 * @param bodyBytes maximum size of a request body; status 413 if exceeded
 * @param headerBytes maximum total size of a request's headers; status 431 if exceeded
 * @param lineBytes maximum size of the request line; status 414 if exceeded
 * @param bufferBytes how much of a streamed body is buffered before a slow client is disconnected
 * @param timeout timeout for sending a request from first to last byte, for an idle connection, and
 *     for reading a response
 * @param connections maximum number of concurrent connections per listener; more are closed
 */
public record Limits(
    int bodyBytes,
    int headerBytes,
    int lineBytes,
    int bufferBytes,
    Duration timeout,
    int connections) {
  /** 8 MiB body, 64 KiB headers, 16 KiB request line, 4 MiB buffer, 60 s, 4,096 connections. */
  public static final Limits DEFAULT =
      new Limits(8 << 20, 64 << 10, 16 << 10, 4 << 20, Duration.ofSeconds(60), 4_096);
}
