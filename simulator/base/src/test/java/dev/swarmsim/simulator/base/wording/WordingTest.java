package dev.swarmsim.simulator.base.wording;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class WordingTest {
  private static final String FIRST = "no answer from %s within %s ms";

  @Test
  void rewordedSentenceIsRestoredWithItsArguments() {
    var wording = new Wording("node %s did not reply for %s milliseconds", FIRST);

    String printed = "docker: " + wording.text("m$1", 500) + "\nnode m2 is up\n";

    assertEquals(
        "docker: no answer from m$1 within 500 ms\nnode m2 is up\n", wording.restore(printed));
  }

  @Test
  void argumentsAtTheEndsStayWhereTheyAre() {
    var wording = new Wording("%s: cannot use %s", "%s: swarmsim does not simulate %s");

    assertEquals(
        "sh: a b: swarmsim does not simulate c d", wording.restore("sh: a b: cannot use c d"));
  }

  @Test
  void otherTextStaysAsItIs() {
    var wording = new Wording("no reply from %s within %s ms", FIRST);

    assertEquals("no reply from m1", wording.restore("no reply from m1"));
  }

  @Test
  void rewordingThatCannotBeRestoredIsRejected() {
    assertThrows(IllegalArgumentException.class, () -> new Wording("no answer from %s", FIRST));
    assertThrows(IllegalArgumentException.class, () -> new Wording("%s took over %s ms", FIRST));
    assertThrows(IllegalArgumentException.class, () -> new Wording("after %s: no %s", FIRST));
  }
}
