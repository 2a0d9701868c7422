package dev.swarmsim.server.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.engine.ExecReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the input that a client sends to a simulated process. */
class TypedInputTest {
  private final List<String> events = new ArrayList<>();

  @Test
  void inputBeyondTheProcessBufferIsRejectedWithAReason() {
    var input =
        new TypedInput(
            outlet(),
            screen(),
            text -> events.add("reads " + text.length()),
            () -> events.add("reads to the end"),
            Optional.empty());

    for (int i = 0; i < 4; i++) {
      var _ = input.receive(Optional.of("x".repeat(500_000)));
    }
    var _ = input.receive(Optional.empty());

    assertEquals(
        List.of(
            "reads 500000",
            "reads 500000",
            "standard input exceeds the limit of 1 MiB for a simulated process\n",
            "the connection ends"),
        events);
  }

  private ExecReader screen() {
    return new ExecReader() {
      @Override
      public void printed(String text, boolean error) {
        events.add(text);
      }

      @Override
      public void ended(int exitCode) {
        events.add("ended");
      }
    };
  }

  private HttpResponse.BodyWriter outlet() {
    return new HttpResponse.BodyWriter() {
      @Override
      public void write(byte[] piece) {
        events.add("writes");
      }

      @Override
      public void end() {
        events.add("the connection ends");
      }

      @Override
      public void onClose(Runnable action) {
        events.add("is watched");
      }

      @Override
      public void onInput(HttpResponse.InputListener listener) {
        events.add("is heard");
      }
    };
  }
}
