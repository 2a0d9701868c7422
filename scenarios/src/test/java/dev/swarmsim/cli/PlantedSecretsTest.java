package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plants secrets in all kinds of input, lets everything fail, and searches what was written. */
class PlantedSecretsTest {
  @TempDir private Path root;

  @Test
  void everyCommandHasACase() {
    var commands = new TreeSet<String>();
    CommandTable.namesByHeading().values().forEach(commands::addAll);

    assertEquals(commands, FailingUses.commands(), "add the new command to FailingUses");
  }

  @Test
  void searchSeesThroughEncodings() throws IOException {
    byte[] plain = "a=Planted7one&b".getBytes(StandardCharsets.UTF_8);
    var gzip = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(gzip)) {
      out.write(plain);
    }
    var link = new ByteArrayOutputStream();
    try (var deflater = new Deflater(9, true);
        var out = new DeflaterOutputStream(link, deflater)) {
      out.write(plain);
    }

    for (String text :
        List.of(
            "x" + Base64.getEncoder().encodeToString(plain),
            HexFormat.of().formatHex(plain),
            URLEncoder.encode(Base64.getEncoder().encodeToString(plain), StandardCharsets.UTF_8),
            HexFormat.of().withPrefix("%").formatHex(plain),
            gzip.toString(StandardCharsets.ISO_8859_1),
            Base64.getMimeEncoder(16, new byte[] {'\n'}).encodeToString(gzip.toByteArray()),
            "index.html#v=1&s=" + Base64.getUrlEncoder().encodeToString(link.toByteArray()))) {
      assertEquals(Set.of("Planted7one"), SecretSearch.in(text), text);
    }
  }

  @Test
  @Tag("slow")
  void noSecretIsWrittenUnaskedOrForOthersToRead() throws Exception {
    for (String name : List.of("home", "tmp", "work", "asked", "input")) {
      Files.createDirectory(root.resolve(name));
    }

    failEverything();

    var leaks = new ArrayList<String>();
    for (String name : List.of("home", "tmp", "work", "asked")) {
      for (Path file : files(root.resolve(name))) {
        Set<String> found = SecretSearch.in(Files.readString(file, StandardCharsets.ISO_8859_1));
        if (name.equals("asked") && isPrivate(file)) {
          found.retainAll(Set.of(SecretSearch.HASH_KEY));
        }
        found.forEach(secret -> leaks.add(secret + " in " + root.relativize(file)));
      }
    }
    assertEquals("", String.join("\n", leaks), leaks.size() + " leaks");
    // Nothing is found in a directory that nothing was written to, either.
    List<Path> failures = files(root.resolve("work/swarmsim-failures"));
    assertTrue(failures.size() >= 14);
    for (Path file : failures) {
      assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }
    assertTrue(
        files(root.resolve("tmp")).stream().filter(file -> file.endsWith("session.jsonl")).count()
            >= 5);
  }

  private void failEverything() throws IOException, InterruptedException {
    Path log = root.resolve("log");
    var jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-Duser.home=" + root.resolve("home"),
                "-Djava.io.tmpdir=" + root.resolve("tmp"),
                "-cp",
                System.getProperty("java.class.path"),
                FailingUses.class.getName())
            .directory(root.resolve("work").toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    jvm.environment().keySet().retainAll(Set.of("PATH"));
    jvm.environment().put("HOME", root.resolve("home").toString());
    jvm.environment().put("DEPLOY_TOKEN", "Planted7variable");

    assertEquals(0, jvm.start().waitFor(), Files.readString(log));
  }

  /** Returns whether only the owner can read a file, and list the directories of its recording. */
  private boolean isPrivate(Path file) throws IOException {
    return file.equals(root.resolve("asked"))
        || (PosixFilePermissions.toString(Files.getPosixFilePermissions(file)).endsWith("------")
            && isPrivate(file.getParent()));
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
