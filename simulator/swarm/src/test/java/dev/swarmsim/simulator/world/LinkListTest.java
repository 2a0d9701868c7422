package dev.swarmsim.simulator.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.net.LinkSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkListTest {
  private static final List<String> NAMES = List.of("m1", "m2", "w1");

  @Test
  void showsTheLinksOfItsSetInOrder() {
    var list = new LinkList(from("m2"));
    var expected = List.of(new DirectedLink("m2", "m1"), new DirectedLink("m2", "w1"));

    assertEquals(expected, List.copyOf(list));
    assertEquals(expected.getLast(), list.get(1));
    assertTrue(list.contains(new DirectedLink("m2", "w1")));
    assertFalse(list.contains(new DirectedLink("w1", "m2")));
  }

  @Test
  void listsOfEqualSetsAreEqual() {
    assertEquals(new LinkList(from("m2")), new LinkList(from("m2")));
    assertNotEquals(new LinkList(from("m2")), new LinkList(from("m1")));
  }

  private static LinkSet from(String source) {
    return new LinkSet(NAMES).addBetween(List.of(source), NAMES);
  }
}
