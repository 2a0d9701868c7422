package dev.swarmsim.simulator.container.tool;

import java.util.Optional;
import java.util.function.Function;

/** The server of a connection, if it is known to be that of a well-known image. */
public record KnownServer(String repository, Function<HttpCall, Optional<HttpReply>> http)
    implements Function<HttpCall, Optional<HttpReply>> {
  @Override
  public Optional<HttpReply> apply(HttpCall call) {
    return http.apply(call);
  }
}
