package dev.swarmsim.browser.compile;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PatcherTest {
  @TempDir private Path directory;

  @Patch("dev.swarmsim.raft.RaftNode")
  static class OwnTarget {}

  @Patch("java.lang.String")
  @Cut(
      type = "java.lang.String",
      methods = {"trim", "shorten"},
      reason = "a test")
  static class AbsentMembers {
    int width;

    native void declared();

    void replaced() {}
  }

  @Addition("java.lang.String")
  static class PresentMethod {
    int length() {
      return 0;
    }
  }

  @Test
  void ourOwnClassesCannotBePatched() {
    assertRejected(OwnTarget.class, "is our own class");
  }

  @Test
  void changesThatMatchNothingAreRejected() {
    assertRejected(
        AbsentMembers.class, "no field width", "declared()V", "replaced()V", "shorten to cut");
  }

  @Test
  void additionOfAnExistingMethodIsRejected() {
    assertRejected(PresentMethod.class, "already has length()I");
  }

  private void assertRejected(Class<?> patch, String... reasons) {
    String message =
        assertThrows(
                IllegalArgumentException.class,
                () -> new Patcher().apply(List.of(patch), directory))
            .getMessage();
    assertTrue(Stream.of(reasons).allMatch(message::contains), message);
  }
}
