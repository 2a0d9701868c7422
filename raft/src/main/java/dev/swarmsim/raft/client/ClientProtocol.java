package dev.swarmsim.raft.client;

import io.netty.channel.ChannelHandler;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The encoding of requests and responses. On a connection, each request gets one response, in
 * order.
 */
public interface ClientProtocol {
  /** Returns the size of the largest request. */
  int maxRequestBytes();

  /** Returns the error for a larger one. */
  String tooLong();

  /** Returns a handler that splits a stream into frames, and skips any that is too long. */
  ChannelHandler newFrameDecoder(int maxBytes);

  /** Returns a request with its framing. */
  byte[] encodeRequest(ClientRequest request);

  /**
   * Decodes a frame.
   *
   * @throws IllegalArgumentException with a message for the client, if it is invalid
   */
  ClientRequest decodeRequest(byte[] frame);

  /** Returns the request that ends a session, with its framing; empty if there is none. */
  default Optional<byte[]> encodeClose(long session) {
    return Optional.empty();
  }

  /**
   * Returns the session that a frame ends; empty for any other request.
   *
   * @throws IllegalArgumentException with a message for the client, if it is invalid
   */
  default OptionalLong decodeClose(byte[] frame) {
    return OptionalLong.empty();
  }

  /** Returns a response with its framing. */
  byte[] encodeResponse(ClientResponse response);

  /**
   * Decodes a frame.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  ClientResponse decodeResponse(byte[] frame);
}
