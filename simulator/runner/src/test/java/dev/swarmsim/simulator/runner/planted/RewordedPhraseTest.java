package dev.swarmsim.simulator.runner.planted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares a run with one of a simulator in which a sentence for people has other words. */
@Tag("slow")
class RewordedPhraseTest {
  @ParameterizedTest
  @CsvSource({
    "SHELL_DIVISION, divided by zero, division by 0, swarmsim: division by 0",
    "ENGINE_DOWN, the Engine on %s does not answer, node %s is silent!, node m1 is silent!"
  })
  @SuppressWarnings("unchecked")
  void rewordedSentenceLeavesTheTraceHash(
      String phrase, String text, String reworded, String printed) throws Exception {
    String constant = phrase + "(\"";
    var change =
        new SourceBug(
            "simulator/base",
            "dev.swarmsim.simulator.base.wording.Phrase",
            constant + text,
            constant + reworded + "\", \"" + text);

    List<String> before = new RewordedRun().call();
    List<String> after =
        ((Callable<List<String>>) change.plant(RewordedRun.class, Callable.class)).call();

    assertTrue(after.contains(printed), () -> String.join("\n", after));
    assertTrue(!before.contains(printed), "the sentence was reworded before");
    assertEquals(before.getFirst(), after.getFirst());
  }
}
