package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.engine.ExecReader;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Forwards client input to a process. A simulated process keeps all its input, so the connection is
 * closed at a size limit.
 */
final class TypedInput implements HttpResponse.InputListener {
  private static final int MAX_CHARACTERS = 1 << 20;

  private final HttpResponse.BodyWriter outlet;
  private final ExecReader screen;
  private final Consumer<String> type;
  private final Runnable end;
  private final Optional<DetachKeys> detach;
  private long taken;

  /**
   * @param screen receives the error message when the limit is exceeded
   * @param type sends text to the process
   * @param end called at the end of the input
   * @param detach present for a TTY
   */
  TypedInput(
      HttpResponse.BodyWriter outlet,
      ExecReader screen,
      Consumer<String> type,
      Runnable end,
      Optional<DetachKeys> detach) {
    this.detach = detach;
    this.outlet = outlet;
    this.screen = screen;
    this.type = type;
    this.end = end;
  }

  @Override
  public CompletableFuture<?> receive(Optional<String> text) {
    if (taken <= MAX_CHARACTERS) {
      text.ifPresentOrElse(this::type, end);
    }
    return CompletableFuture.completedFuture(null);
  }

  private void type(String text) {
    taken += text.length();
    if (taken <= MAX_CHARACTERS) {
      detach.ifPresentOrElse(keys -> keys.filter(text, type), () -> type.accept(text));
      return;
    }
    screen.printed("standard input exceeds the limit of 1 MiB for a simulated process\n", true);
    outlet.end();
  }
}
