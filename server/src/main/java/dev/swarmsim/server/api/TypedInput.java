package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.engine.ExecReader;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * What a client sends to a process in a container. A simulated process keeps all that it has read,
 * so there is a limit, at which the connection ends.
 */
final class TypedInput implements HttpResponse.InputListener {
  private static final int MOST_CHARACTERS = 1 << 20;

  private final HttpResponse.BodyWriter outlet;
  private final ExecReader screen;
  private final Consumer<String> type;
  private final Runnable end;
  private long taken;

  /**
   * @param screen shows the client why no more is taken
   * @param type sends text to the process
   * @param end tells it that no more comes
   */
  TypedInput(
      HttpResponse.BodyWriter outlet, ExecReader screen, Consumer<String> type, Runnable end) {
    this.outlet = outlet;
    this.screen = screen;
    this.type = type;
    this.end = end;
  }

  @Override
  public CompletableFuture<?> receive(Optional<String> text) {
    if (taken <= MOST_CHARACTERS) {
      text.ifPresentOrElse(this::type, end);
    }
    return CompletableFuture.completedFuture(null);
  }

  private void type(String text) {
    taken += text.length();
    if (taken <= MOST_CHARACTERS) {
      type.accept(text);
      return;
    }
    screen.printed(
        "a simulated process reads 1 MiB of standard input at most; this was more\n", true);
    outlet.end();
  }
}
