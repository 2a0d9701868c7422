package dev.swarmsim.simulator.base.text.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.base.text.UnreadLines;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JsonSearchTest {
  private final List<Object> found = new ArrayList<>();

  private UnreadLines search(String text) {
    return JsonSearch.search(
        new StringReader(text),
        new JsonSearch.Finds() {
          @Override
          public boolean isKey(String key) {
            return key.equals("key");
          }

          @Override
          public boolean mayBeIn(String part) {
            return part.contains("key");
          }

          @Override
          public boolean object(Map<?, ?> object) {
            return found.add(object.get("key"));
          }
        });
  }

  @Test
  void objectIsFoundInsideOfNestedStrings() {
    String inner = Json.compact(Map.of("key", "}\"\\"));
    String text = Json.pretty(List.of(Map.of("a", Json.compact(Map.of("log", "I0102 " + inner)))));

    assertEquals(Optional.empty(), search(text).damaged());
    assertEquals(List.of("}\"\\"), found);
  }

  @Test
  void lineThatIsCutOffCostsOnlyItsObject() {
    assertEquals(
        Optional.of("line 2"),
        search("{\"key\": \"a\"}\r\n{\"key\": \"b\r\n{\"key\": \"c\"}").damaged());
    assertEquals(List.of("a", "c"), found);
  }

  @Test
  void everyLineWithoutAMatchIsCounted() {
    UnreadLines unread = search("$ prompt\n\n{\"key\": 1}\n" + "{\"other\": 2}\n".repeat(11));

    assertEquals(
        Optional.of("lines 1, 4, 5, 6, 7, 8, 9, 10, 11, 12 and 2 more"), unread.unrelated());
    assertEquals(Optional.empty(), unread.damaged());
  }

  @Test
  void envelopeMayBeLargerThanWhatIsKeptInMemory() {
    String item = "{\"key\": \"" + "x".repeat(1_000) + "\"},";

    assertEquals(Optional.empty(), search("{\"hits\": [" + item.repeat(5_000) + "{}]}").damaged());
    assertEquals(5_000, found.size());
  }
}
