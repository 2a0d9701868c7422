package dev.swarmsim.browser.libraries;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.regex.Pattern;

/** Selects our data files, such as lessons and schemas, if a class of their package is compiled. */
public final class EmbeddedResources {
  private static final Pattern DATA_FILE = Pattern.compile("dev/swarmsim/.*\\.(txt|json|yaml)");

  private EmbeddedResources() {}

  /** Returns the names of the files for these classes. */
  public static String[] of(Collection<? extends String> classes) {
    var directories = new HashSet<String>();
    classes.forEach(name -> directories.add(directory(name.replace('.', '/'))));
    try {
      return ClassPathFiles.names().stream()
          .filter(
              name -> DATA_FILE.matcher(name).matches() && directories.contains(directory(name)))
          .toArray(String[]::new);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static String directory(String name) {
    return name.substring(0, name.lastIndexOf('/') + 1);
  }
}
