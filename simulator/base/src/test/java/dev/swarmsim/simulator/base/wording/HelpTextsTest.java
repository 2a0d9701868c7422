package dev.swarmsim.simulator.base.wording;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class HelpTextsTest {
  @Test
  void rewordedHelpKeepsItsNumber() {
    String reworded = "Usage:  docker config ls [OPTIONS]\n\nother words\n";

    assertEquals(-1_464_569_947, Phrase.hashOfOutput(reworded));
  }

  @Test
  void otherOutputIsHashedAsItIs() {
    assertEquals("web\n".hashCode(), Phrase.hashOfOutput("web\n"));
    assertEquals("Usage:  \n".hashCode(), Phrase.hashOfOutput("Usage:  \n"));
  }
}
