package dev.swarmsim.browser.compile;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The licences of the compiled libraries. Each section of the file lists the packages that it
 * covers.
 */
final class Notices {
  static final String FILE = "NOTICES.txt";

  private static final String PACKAGES = "Packages: ";

  private Notices() {}

  static String text() {
    try (InputStream in = Notices.class.getResourceAsStream(FILE)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns a line for each package of these classes that no section covers. */
  static String problems(Collection<String> classes) {
    List<String> covered =
        text()
            .lines()
            .filter(line -> line.startsWith(PACKAGES))
            .flatMap(line -> Stream.of(line.substring(PACKAGES.length()).split(" ")))
            .toList();
    var problems = new TreeSet<String>();
    for (String name : classes) {
      int dot = name.lastIndexOf('.');
      // Only classes that the compiler generates have no package.
      if (dot > 0 && covered.stream().noneMatch(prefix -> name.startsWith(prefix + "."))) {
        problems.add(name.substring(0, dot) + " is compiled in; add its licence to " + FILE + "\n");
      }
    }
    return String.join("", problems);
  }
}
