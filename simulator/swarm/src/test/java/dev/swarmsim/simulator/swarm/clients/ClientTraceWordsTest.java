package dev.swarmsim.simulator.swarm.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.run.history.ClientOperation.Outcome;
import dev.swarmsim.simulator.run.history.ObjectModel;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The words are data in stored traces. If one fails, change the program back, not the test. */
class ClientTraceWordsTest {
  private static final ObjectModel.Held HELD = new ObjectModel.Held("c1-1", "c2-5");

  @Test
  void requestsHaveFixedWords() {
    Stream<ObjectModel.Call> requests =
        Stream.of(
            new ObjectModel.Get(),
            new ObjectModel.Create("c1-1"),
            new ObjectModel.Replace(HELD, "c1-2"),
            new ObjectModel.Remove("c1-1"));

    assertEquals(
        List.of("get", "create c1-1", "c2-5 -> c1-2", "remove the one of c1-1"),
        requests.map(ClientTraceWords::of).toList());
  }

  @Test
  void repliesHaveFixedWords() {
    Stream<ObjectModel.Response> replies =
        Stream.of(
            new ObjectModel.Seen(Optional.of(HELD)),
            new ObjectModel.Seen(Optional.empty()),
            new ObjectModel.Done(),
            new ObjectModel.Rejected());

    assertEquals(
        List.of("c2-5", "nothing there", "done", "refused"),
        replies.map(ClientTraceWords::of).toList());
  }

  @Test
  void outcomesHaveFixedWords() {
    assertEquals(
        List.of("ok", "fail", "unknown"),
        Stream.of(Outcome.OK, Outcome.FAIL, Outcome.UNKNOWN).map(ClientTraceWords::of).toList());
  }
}
