package dev.swarmsim.kubernetes.object;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class TreeJsonTest {
  @Test
  void markupIsEscapedAndEmptyValuesStayOnOneLine() {
    assertEquals(
        "{\n    \"a\": [\n        \"\\u003c\\u0026\"\n    ],\n    \"b\": {}\n}\n",
        TreeJson.indented(Tree.of("a", List.of("<&"), "b", Tree.EMPTY)));
  }
}
