package dev.swarmsim.server.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.server.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResponseFormatTest {
  @ParameterizedTest
  @CsvSource({"4096, 4096", "4097, 256"})
  void warningIsShortenedOnlyBeyondTheLimitOfKubernetes(int length, int shown) {
    HttpResponse response =
        ResponseFormat.withWarnings(HttpResponse.empty(200), List.of("x".repeat(length)));

    assertEquals(
        "299 - \"" + "x".repeat(shown) + "\"",
        ((HttpResponse.Complete) response).headers().get("Warning"));
  }
}
