package dev.swarmsim.raft.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.swarmsim.raft.client.wire.WireClientRequest;
import dev.swarmsim.raft.client.wire.WireClientResponse;
import dev.swarmsim.raft.session.SessionAnswer;
import dev.swarmsim.raft.session.SessionCommand;
import io.netty.channel.ChannelHandler;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The default {@link ClientProtocol}: a length (4 bytes, big-endian) and a message of {@code
 * client.proto}.
 *
 * @param cluster the name of the group; requests for another one are rejected
 */
record BinaryProtocol(String cluster) implements ClientProtocol {
  private static final int CLOSE_TAG = WireClientRequest.CLOSE_SESSION_FIELD_NUMBER << 3;

  @Override
  public int maxRequestBytes() {
    return 2 << 20;
  }

  @Override
  public String tooLong() {
    return "a request is longer than %d bytes".formatted(maxRequestBytes());
  }

  @Override
  public ChannelHandler newFrameDecoder(int maxBytes) {
    return new LengthFieldBasedFrameDecoder(maxBytes, 0, Integer.BYTES, 0, Integer.BYTES, false);
  }

  @Override
  public byte[] encodeRequest(ClientRequest request) {
    var wire = WireClientRequest.newBuilder().setCluster(cluster);
    switch (request) {
      case ClientRequest.Command(var command) -> wire.setCommand(command.encode());
      case ClientRequest.Query(var query) -> wire.setQuery(query);
    }
    return framed(wire.build().toByteArray());
  }

  /** The session comes first, so that no other request has to be parsed twice. */
  @Override
  public Optional<byte[]> encodeClose(long session) {
    ByteString first =
        WireClientRequest.newBuilder().setCloseSession(session).build().toByteString();
    ByteString second = WireClientRequest.newBuilder().setCluster(cluster).build().toByteString();
    return Optional.of(framed(first.concat(second).toByteArray()));
  }

  @Override
  public OptionalLong decodeClose(byte[] frame) {
    return frame.length > 0 && frame[0] == CLOSE_TAG
        ? OptionalLong.of(parse(frame).getCloseSession())
        : OptionalLong.empty();
  }

  private WireClientRequest parse(byte[] frame) {
    WireClientRequest wire;
    try {
      wire = WireClientRequest.parseFrom(frame);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("this is not a request of a RaftClient", e);
    }
    if (!wire.getCluster().equals(cluster)) {
      throw new IllegalArgumentException(
          "this member belongs to cluster \"%s\", the client to \"%s\""
              .formatted(cluster, wire.getCluster()));
    }
    return wire;
  }

  @Override
  public ClientRequest decodeRequest(byte[] frame) {
    WireClientRequest wire = parse(frame);
    return switch (wire.getKindCase()) {
      case COMMAND -> new ClientRequest.Command(SessionCommand.decode(wire.getCommand()));
      case QUERY -> new ClientRequest.Query(wire.getQuery());
      case CLOSE_SESSION, KIND_NOT_SET ->
          throw new IllegalArgumentException("this version does not know the kind of the request");
    };
  }

  @Override
  public byte[] encodeResponse(ClientResponse response) {
    var wire = WireClientResponse.newBuilder();
    switch (response) {
      case ClientResponse.Answered(var answer) -> wire.setAnswer(answer.encode());
      case ClientResponse.Moved(var address) -> wire.setMoved(address);
      case ClientResponse.Unavailable(var reason) -> wire.setUnavailable(reason);
      case ClientResponse.Unknown(var reason) -> wire.setUnknown(reason);
      case ClientResponse.Invalid(var reason) -> wire.setInvalid(reason);
    }
    return framed(wire.build().toByteArray());
  }

  @Override
  public ClientResponse decodeResponse(byte[] frame) {
    String advice = "its response is not that of a RaftService; is this the address for peers?";
    WireClientResponse wire;
    try {
      wire = WireClientResponse.parseFrom(frame);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(advice, e);
    }
    return switch (wire.getKindCase()) {
      case ANSWER -> new ClientResponse.Answered(SessionAnswer.decode(wire.getAnswer()));
      case MOVED -> new ClientResponse.Moved(wire.getMoved());
      case UNAVAILABLE -> new ClientResponse.Unavailable(wire.getUnavailable());
      case UNKNOWN -> new ClientResponse.Unknown(wire.getUnknown());
      case INVALID -> new ClientResponse.Invalid(wire.getInvalid());
      case KIND_NOT_SET -> throw new IllegalArgumentException(advice);
    };
  }

  private static byte[] framed(byte[] body) {
    return ByteBuffer.allocate(Integer.BYTES + body.length).putInt(body.length).put(body).array();
  }
}
