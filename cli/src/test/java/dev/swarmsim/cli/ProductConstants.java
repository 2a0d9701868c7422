package dev.swarmsim.cli;

import java.io.File;
import java.lang.reflect.Field;
import java.util.List;
import java.util.stream.Stream;

/** Reads constants by reflection, so that none has to be public only for the manual. */
final class ProductConstants {
  private static final List<String> CLASSES =
      Stream.of("..", "../simulator")
          .flatMap(parent -> Stream.of(new File(parent).listFiles()))
          .flatMap(module -> classes(new File(module, "src/main/java/dev"), "dev"))
          .toList();

  private ProductConstants() {}

  /**
   * Returns the value of a path such as {@code Tar.MAX_BYTES} or {@code
   * http.Limits.DEFAULT.timeout}. It begins with as much of the package as makes the class unique.
   */
  static Object value(String path) {
    String name = path.replaceFirst("([A-Z]\\w*)\\..*", "$1");
    List<String> found =
        CLASSES.stream().filter(one -> one.endsWith("." + name + ".java")).toList();
    if (found.size() != 1) {
      throw new IllegalArgumentException(path + " must name one class, but matches " + found);
    }
    try {
      Object value = Class.forName(found.getFirst().replaceFirst("\\.java$", ""));
      for (String field : path.substring(name.length() + 1).split("\\.", -1)) {
        value = field(value, field);
      }
      return value;
    } catch (ClassNotFoundException missing) {
      throw new IllegalArgumentException(path + " is not on the class path", missing);
    }
  }

  /** Returns a field of an object, or a static field of a class. */
  static Object field(Object owner, String name) {
    try {
      Field field =
          (owner instanceof Class<?> type ? type : owner.getClass()).getDeclaredField(name);
      field.setAccessible(true);
      return field.get(owner);
    } catch (ReflectiveOperationException missing) {
      throw new IllegalArgumentException("the manual names " + name + " of " + owner, missing);
    }
  }

  private static Stream<String> classes(File file, String name) {
    return file.isDirectory()
        ? Stream.of(file.listFiles()).flatMap(child -> classes(child, name + "." + child.getName()))
        : Stream.of(name);
  }
}
