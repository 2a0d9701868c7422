package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.run.WorldStage;
import java.io.IOException;
import java.util.Optional;

/** Receives every input and output of a live world. Called only on the world's thread. */
public interface Journal {
  /** Records nothing. */
  Journal NONE =
      new Journal() {
        @Override
        public String about() {
          return "nothing is recorded";
        }

        @Override
        public long called(WorldStage stage, String endpoint, HttpRequest request) {
          return 0;
        }
      };

  /** Returns a status line for users: what is recorded and where. */
  String about();

  /** Called when the cluster has formed, before its first input. */
  default void began(SessionWorld world) {}

  /**
   * Called before a request is handled.
   *
   * @param endpoint name of the endpoint that received it
   * @return the request's number
   */
  long called(WorldStage stage, String endpoint, HttpRequest request);

  /** Called with the response; for a stream, before its first chunk. */
  default void responded(long number, WorldStage stage, HttpResponse response) {}

  /** Called before a stream starts. */
  default void opened(long number, WorldStage stage) {}

  /**
   * Called before client input on a stream is handled.
   *
   * @param text empty at the end of input
   */
  default void sent(long number, WorldStage stage, Optional<String> text) {}

  /** Called when the server ends a stream. */
  default void ended(long number, WorldStage stage, ResponseDigest streamed) {}

  /**
   * Called when the client of a stream has disconnected.
   *
   * @param streamed digest of the data sent to it; empty if the stream had already ended
   */
  default void disconnected(long number, WorldStage stage, Optional<ResponseDigest> streamed) {}

  /** Called at a clean shutdown. */
  default void end(WorldStage stage) {}

  /**
   * Starts the recording of a branch of this session; empty if branches are not recorded.
   *
   * @throws IOException if it cannot be written
   */
  default Optional<StoredJournal> beginBranch(int id, SessionHeader header) throws IOException {
    return Optional.empty();
  }
}
