package dev.swarmsim.raft.kv;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.client.ClientProtocol;
import dev.swarmsim.raft.client.ClientRequest;
import dev.swarmsim.raft.client.ClientResponse;
import dev.swarmsim.raft.session.SessionAnswer;
import dev.swarmsim.raft.session.SessionCommand;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.LineBasedFrameDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The store's requests and responses as lines of text; the package documentation lists them. */
final class LineProtocol implements ClientProtocol {
  private static final String CLOSE = "close ";

  @Override
  public int maxRequestBytes() {
    return 1 << 20;
  }

  @Override
  public String tooLong() {
    return "a line is longer than %d bytes".formatted(maxRequestBytes());
  }

  @Override
  public ChannelHandler newFrameDecoder(int maxBytes) {
    return new LineBasedFrameDecoder(maxBytes) {
      @Override
      protected Object decode(ChannelHandlerContext context, ByteBuf in) throws Exception {
        var line = (ByteBuf) super.decode(context, in);
        if (line != null && line.forEachByte(next -> next >= 0 && next <= ' ') < 0) {
          line.release();
          return null;
        }
        return line;
      }
    };
  }

  @Override
  public byte[] encodeRequest(ClientRequest request) {
    return LineCodec.bytes(
        switch (request) {
          case ClientRequest.Query(var line) -> line.toStringUtf8();
          case ClientRequest.Command(SessionCommand.Open()) -> "open";
          case ClientRequest.Command(SessionCommand.Alone(var line)) -> line.toStringUtf8();
          case ClientRequest.Command(SessionCommand.InSession in) ->
              "in "
                  + in.session()
                  + " "
                  + in.sequence()
                  + " "
                  + in.lowestUnanswered()
                  + " "
                  + in.command().toStringUtf8();
        });
  }

  @Override
  public ClientRequest decodeRequest(byte[] frame) {
    String line = new String(frame, StandardCharsets.UTF_8).trim();
    List<String> words = LineCodec.split(line);
    ByteString plain = ByteString.copyFromUtf8(LineCodec.join(words));
    return switch (words.getFirst() + " " + (words.size() - 1)) {
      case "get 1", "status 0" -> new ClientRequest.Query(plain);
      case "open 0" -> new ClientRequest.Command(new SessionCommand.Open());
      case "add 1", "remove 1" -> new ClientRequest.Command(new SessionCommand.Alone(plain));
      default ->
          new ClientRequest.Command(
              words.getFirst().equals("in")
                  ? inSession(line)
                  : new SessionCommand.Alone(command(line)));
    };
  }

  @Override
  public Optional<byte[]> encodeClose(long session) {
    return Optional.of(LineCodec.bytes(CLOSE + session));
  }

  @Override
  public OptionalLong decodeClose(byte[] frame) {
    String start =
        new String(frame, 0, Math.min(frame.length, CLOSE.length()), StandardCharsets.UTF_8);
    return start.equals(CLOSE)
        ? OptionalLong.of(
            number(new String(frame, StandardCharsets.UTF_8).substring(CLOSE.length()).trim()))
        : OptionalLong.empty();
  }

  private static SessionCommand inSession(String line) {
    String[] parts = line.split(" +", 5);
    if (parts.length < 5) {
      throw new IllegalArgumentException("usage: in SESSION NUMBER UNANSWERED COMMAND");
    }
    return new SessionCommand.InSession(
        number(parts[1]), number(parts[2]), number(parts[3]), command(parts[4]));
  }

  /** Validates a command, so that invalid ones never reach the log. */
  private static ByteString command(String line) {
    return ByteString.copyFromUtf8(KeyValueCommand.parse(line).line());
  }

  static long number(String word) {
    try {
      return Long.parseLong(word);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("\"%s\" is not a number".formatted(word), e);
    }
  }

  @Override
  public byte[] encodeResponse(ClientResponse response) {
    return LineCodec.bytes(
        switch (response) {
          case ClientResponse.Answered(SessionAnswer.Opened(var session)) -> "session " + session;
          case ClientResponse.Answered(SessionAnswer.Done(var done)) -> done.toStringUtf8();
          case ClientResponse.Answered(SessionAnswer.Expired expired) -> "expired";
          case ClientResponse.Answered(SessionAnswer.Settled settled) -> "settled";
          case ClientResponse.Answered(SessionAnswer.Malformed(var reason)) -> "error " + reason;
          case ClientResponse.Moved(var address) -> "moved " + address;
          case ClientResponse.Unavailable(var reason) -> "unavailable " + reason;
          case ClientResponse.Unknown(var reason) -> "unknown " + reason;
          case ClientResponse.Invalid(var reason) -> "error " + reason;
        });
  }

  @Override
  public ClientResponse decodeResponse(byte[] frame) {
    String[] parts = new String(frame, StandardCharsets.UTF_8).split(" ", 2);
    String rest = parts[parts.length - 1];
    return switch (parts[0]) {
      case "session" -> new ClientResponse.Answered(new SessionAnswer.Opened(number(rest)));
      case "expired" -> new ClientResponse.Answered(new SessionAnswer.Expired(0));
      case "settled" -> new ClientResponse.Answered(new SessionAnswer.Settled(0));
      case "moved" -> new ClientResponse.Moved(rest);
      case "unavailable" -> new ClientResponse.Unavailable(rest);
      case "unknown" -> new ClientResponse.Unknown(rest);
      case "error" -> new ClientResponse.Invalid(rest);
      default -> ClientResponse.of(ByteString.copyFrom(frame));
    };
  }
}
