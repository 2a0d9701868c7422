package dev.swarmsim.server.api;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.gap.Gap;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class StreamReaderTest {
  private static byte[] sentForAGap(boolean terminal) {
    var sent = new ByteArrayOutputStream();
    var outlet =
        (HttpResponse.BodyWriter)
            Proxy.newProxyInstance(
                HttpResponse.class.getClassLoader(),
                new Class<?>[] {HttpResponse.BodyWriter.class},
                (_, _, arguments) -> {
                  sent.writeBytes((byte[]) arguments[0]);
                  return true;
                });
    new StreamReader(outlet, terminal, true, !terminal).lacked(new Gap("no perl"));
    return sent.toByteArray();
  }

  @Test
  void gapIsOneLineOnStandardError() {
    assertArrayEquals(Frames.of("swarmsim: no perl\n", true), sentForAGap(false));
  }

  @Test
  void terminalGetsAGapOnItsOnlyStream() {
    assertArrayEquals("swarmsim: no perl\r\n".getBytes(StandardCharsets.UTF_8), sentForAGap(true));
  }
}
