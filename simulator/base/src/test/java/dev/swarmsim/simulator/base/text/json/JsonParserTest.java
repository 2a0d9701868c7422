package dev.swarmsim.simulator.base.text.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The errors are those of Go's encoding/json, which the Engine passes on. */
class JsonParserTest {
  @Test
  void allKindsOfValuesAreRead() {
    assertEquals(
        Map.of("a", List.of(1L, -2L, true, "x\n\u00e9"), "b", Map.of()),
        Json.parse(" {\"a\": [1, -2, true, \"x\\n\\u00e9\"], \"b\": {}} "));
    assertEquals("{\"a\":[1,null,0.5]}", Json.compact(Json.parse("{\"a\":[1,null,0.5]}")));
  }

  @Test
  void malformedTextGetsTheEnginesError() {
    rejected("not json", "invalid character 'o' in literal null (expecting 'u')");
    rejected("bad", "invalid character 'b' looking for beginning of value");
    rejected("", "EOF");
    rejected("{", "unexpected EOF");
    rejected("{a", "invalid character 'a' looking for beginning of object key string");
    rejected("{\"a\" 1}", "invalid character '1' after object key");
    rejected("{\"a\":1 2}", "invalid character '2' after object key:value pair");
    rejected("[1 2]", "invalid character '2' after array element");
    rejected("{\"a\":1,}", "invalid character '}' looking for beginning of object key string");
  }

  @Test
  void deepNestingIsRejectedBeforeItOverflowsTheStack() {
    rejected("[".repeat(9_999), "exceeded max depth");
    rejected("{\"a\":".repeat(9_999), "exceeded max depth");
    assertEquals(nested(200), Json.compact(Json.parse(nested(200))));
  }

  private static String nested(int levels) {
    return "[".repeat(levels) + "]".repeat(levels);
  }

  private static void rejected(String text, String message) {
    assertEquals(message, assertThrows(JsonException.class, () -> Json.parse(text)).getMessage());
  }
}
