package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class MailboxTest {
  private final ArrayDeque<Runnable> calls = new ArrayDeque<>();
  private final List<List<String>> delivered = new ArrayList<>();
  private final List<String> returned = new ArrayList<>();
  private boolean gone;
  private final Mailbox<String> mailbox =
      new Mailbox<>(this::call, 3, delivered::add, returned::addAll);

  private void call(Runnable delivery) {
    if (gone) {
      throw new RejectedExecutionException("the reader is gone");
    }
    calls.add(delivery);
  }

  private void post(String... messages) {
    for (String message : messages) {
      mailbox.post(message);
    }
  }

  @Test
  void consumerIsCalledOnceForAllQueuedMessages() {
    post("a", "b", "c");

    assertEquals(1, calls.size());
    calls.remove().run();
    assertEquals(List.of(List.of("a", "b", "c")), delivered);
  }

  @Test
  void overflowOfOneDeliveryPrecedesLaterMessages() {
    post("a", "b", "c", "d");
    calls.remove().run();
    post("e", "f", "g");

    while (!calls.isEmpty()) {
      calls.remove().run();
    }

    assertEquals(List.of(List.of("a", "b", "c"), List.of("d", "e", "f"), List.of("g")), delivered);
  }

  @Test
  void messagesForAStoppedConsumerAreRejected() {
    gone = true;

    post("a", "b");

    assertEquals(List.of("a", "b"), returned);
  }

  @Test
  void stoppingConsumerRejectsItsPendingMessages() {
    post("a", "b", "c", "d", "e");
    gone = true;

    calls.remove().run();

    assertEquals(List.of(List.of("a", "b", "c")), delivered);
    assertEquals(List.of("d", "e"), returned);
  }
}
