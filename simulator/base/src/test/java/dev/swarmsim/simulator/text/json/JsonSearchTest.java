package dev.swarmsim.simulator.text.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class JsonSearchTest {
  private final List<Object> found = new ArrayList<>();

  private OptionalLong search(String text) {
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

    assertEquals(OptionalLong.empty(), search(text));
    assertEquals(List.of("}\"\\"), found);
  }

  @Test
  void lineThatIsCutOffCostsOnlyItsObject() {
    assertEquals(
        OptionalLong.of(2), search("{\"key\": \"a\"}\r\n{\"key\": \"b\r\n{\"key\": \"c\"}"));
    assertEquals(List.of("a", "c"), found);
  }

  @Test
  void envelopeMayBeLargerThanWhatIsKeptInMemory() {
    String item = "{\"key\": \"" + "x".repeat(1_000) + "\"},";

    assertEquals(OptionalLong.empty(), search("{\"hits\": [" + item.repeat(5_000) + "{}]}"));
    assertEquals(5_000, found.size());
  }
}
