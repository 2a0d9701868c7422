package dev.swarmsim.simulator.container.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests public images, and copying files between containers, images and the user. */
class ImageFilesTest {
  private final TestEngine engine = new TestEngine("site/a", "A\n", "site/sub/b", "B\n");

  private String docker(String line) {
    return engine.docker(line).strip();
  }

  @Test
  void shellWithoutInputExitsInTheForeground() {
    assertEquals("", docker("run ubuntu"));
    engine.shows("run hello-world", "Hello from Docker!");
  }

  @ParameterizedTest
  @CsvSource({
    "site/a, /tmp, /tmp/a",
    "site/a, /tmp/x, /tmp/x",
    "site, /tmp, /tmp/site/a",
    "site, /new, /new/a",
    "site/., /tmp, /tmp/a"
  })
  void cpPlacesFilesLikeCp(String from, String to, String expected) {
    docker("create --name box nginx");
    docker("cp " + from + " box:" + to);
    docker("start box");
    assertEquals("A", docker("exec box cat " + expected));
  }

  @Test
  void cpReachesVolumesAndStoppedContainers() {
    docker("run --name box -v data:/data -v fixed:/fixed:ro alpine sh -c 'echo out > /result'");
    docker("cp box:/result kept");
    docker("cp kept box:/data");
    assertEquals("out", docker("run -v data:/d alpine cat /d/kept"));
    engine.rejects("cp kept box:/fixed", "mounted volume is marked read-only");
    engine.rejects("cp box:/nope .", "Could not find the file /nope in container box");
    engine.rejects("cp site box:/result", "cannot copy directory");
  }

  @Test
  void exportIsForImportNotForLoad() {
    docker("run --name box alpine sh -c 'echo x > /x'");
    docker("export -o box.tar box");
    engine.rejects("load -i box.tar", "use docker import");
    docker("import box.tar flat");
    assertEquals("8.5MB", docker("history --format {{.Size}} flat"));
    assertEquals("x", docker("run flat cat /x"));
  }
}
