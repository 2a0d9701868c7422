package dev.swarmsim.server.observed;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import java.util.Optional;
import java.util.function.Function;

/** Translates the requests of one session to one API into commands. It never changes the world. */
public interface ClientCommands {
  /**
   * Called before a request is handled, while the objects are still as its client saw them.
   *
   * @return called once, with the response, or without one if the session ends before it
   */
  Function<Optional<HttpResponse>, ClientCommand> translate(String node, HttpRequest request);
}
