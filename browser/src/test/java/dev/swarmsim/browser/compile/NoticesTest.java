package dev.swarmsim.browser.compile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class NoticesTest {
  @Test
  void compiledLibraryWithoutNoticeIsAProblem() {
    assertEquals(
        "com.google.zxing is compiled in; add its licence to NOTICES.txt\n",
        Notices.problems(
            List.of("com.google.re2j.Pattern", "com.google.zxing.Writer", "java.util.List")));
  }

  @Test
  void buildWritesTheNoticesBesideTheModule() throws IOException {
    assertEquals(Notices.text(), Files.readString(Path.of("target/js/NOTICES.txt")));
  }
}
