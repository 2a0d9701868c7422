package dev.swarmsim.server.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.machine.check.CheckFailure;
import org.junit.jupiter.api.Test;

/** Tests which violations a live world keeps. */
class ViolationLogTest {
  @Test
  void violationAfterHundredsOfOthersIsKept() {
    var breaches = new ViolationLog();
    for (int i = 0; i < 300; i++) {
      breaches.add(new CheckFailure("unique-ports", i, "again"));
    }
    var late = new CheckFailure("log-matching", 300, "for the first time");
    breaches.add(late);

    assertEquals(late, breaches.firstOfEach().get("log-matching"));
    assertEquals(0, breaches.firstOfEach().get("unique-ports").timeNanos());
  }
}
