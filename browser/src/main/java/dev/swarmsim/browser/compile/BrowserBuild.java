package dev.swarmsim.browser.compile;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** Patches the libraries and compiles a program to one ES module, unless no input has changed. */
public final class BrowserBuild {
  private BrowserBuild() {}

  /** Takes the entry class, the output file, a work directory, and "minified" or "readable". */
  public static void main(String[] args) throws Exception {
    if (args.length != 4 || !List.of("minified", "readable").contains(args[3])) {
      System.err.println("usage: BrowserBuild CLASS FILE WORK_DIRECTORY minified|readable");
      System.exit(2);
    }
    Path output = Path.of(args[1]).toAbsolutePath();
    Path stamp = Path.of(args[2], "inputs.txt");
    Path patched = Files.createDirectories(Path.of(args[2], "patched"));
    String inputs = String.join(" ", args) + " " + classPathHash();
    if (Files.exists(output) && Files.exists(stamp) && Files.readString(stamp).equals(inputs)) {
      System.out.println(output + " is up to date");
      return;
    }
    Files.deleteIfExists(stamp);
    for (Path file : files(patched)) {
      Files.delete(file);
    }
    new Patcher().apply(moduleClasses(), patched);
    String problems = compile(patched, args[0], output, args[3].equals("minified"));
    if (!problems.isEmpty()) {
      Files.deleteIfExists(output);
      System.err.print(problems);
      System.exit(1);
    }
    Files.writeString(output.resolveSibling(Notices.FILE), Notices.text());
    Files.writeString(stamp, inputs);
    System.out.println("wrote " + output + ", " + Files.size(output) / 1000 + " kB");
  }

  /** Returns the jars and directories of this JVM's class path, which are the compiler's input. */
  public static List<Path> classPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(Path::of)
        .filter(Files::exists)
        .toList();
  }

  /**
   * Returns the main classes of this module in the order of their names, without initializing them.
   */
  public static List<Class<?>> moduleClasses()
      throws IOException, URISyntaxException, ClassNotFoundException {
    Path root = Path.of(Patch.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    var types = new ArrayList<Class<?>>();
    for (Path file : files(root)) {
      String name = root.relativize(file).toString().replace(File.separatorChar, '.');
      if (name.endsWith(".class")) {
        types.add(
            Class.forName(name.replaceFirst("\\.class$", ""), false, Patch.class.getClassLoader()));
      }
    }
    return types;
  }

  /** Runs TeaVM in a class loader of its own, because some patches correct the compiler itself. */
  private static String compile(Path patched, String entryClass, Path output, boolean minified)
      throws IOException, ReflectiveOperationException {
    var paths = new ArrayList<>(classPath());
    paths.addFirst(patched);
    var urls = new URL[paths.size()];
    for (int i = 0; i < urls.length; i++) {
      urls[i] = paths.get(i).toUri().toURL();
    }
    try (var loader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader())) {
      Thread.currentThread().setContextClassLoader(loader);
      return (String)
          loader
              .loadClass(TeaVmCompiler.class.getName())
              .getMethod("compile", List.class, String.class, Path.class, boolean.class)
              .invoke(null, paths, entryClass, output, minified);
    }
  }

  private static String classPathHash() throws IOException {
    var checksum = new CRC32();
    for (Path entry : classPath()) {
      for (Path file : files(entry)) {
        checksum.update(file.toString().getBytes(UTF_8));
        checksum.update(Files.readAllBytes(file));
      }
    }
    return Long.toHexString(checksum.getValue());
  }

  private static List<Path> files(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
