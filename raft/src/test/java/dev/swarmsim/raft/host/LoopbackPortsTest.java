package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Each instance stands for a process: they share nothing but the operating system. */
class LoopbackPortsTest {
  @Test
  void processesThatBeginAtTheSameBlockGetDifferentPorts() {
    var one = new LoopbackPorts(0);
    var other = new LoopbackPorts(0);
    var ports = new TreeSet<Integer>();

    for (int i = 0; i < 200; i++) {
      ports.add(one.next());
      ports.add(other.next());
    }

    assertEquals(400, ports.size());
  }
}
