package dev.swarmsim.browser.libraries;

import dev.swarmsim.browser.compile.BrowserBuild;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Lists the compiler's input. */
final class ClassPathFiles {
  private ClassPathFiles() {}

  /** Returns the resource names of everything in the jars and directories of the class path. */
  static SortedSet<String> names() throws IOException {
    var names = new TreeSet<String>();
    for (Path entry : BrowserBuild.classPath()) {
      if (Files.isDirectory(entry)) {
        try (Stream<Path> files = Files.walk(entry)) {
          files.forEach(file ->
              names.add(entry.relativize(file).toString().replace(File.separatorChar, '/')));
        }
      } else {
        try (var jar = new ZipFile(entry.toFile())) {
          jar.stream().forEach(file -> names.add(file.getName()));
        }
      }
    }
    return names;
  }
}
