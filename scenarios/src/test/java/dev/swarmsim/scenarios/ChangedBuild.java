package dev.swarmsim.scenarios;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * Another build of the program, from sources with some words replaced. Every file that contains one
 * is compiled again, and a whole program is loaded around these classes.
 */
final class ChangedBuild {
  private static final List<String> MODULES =
      List.of(
          "raft",
          "scheduler",
          "kubernetes",
          "simulator/base",
          "simulator/scenario",
          "simulator/engine",
          "simulator/container",
          "simulator/docker",
          "simulator/machine",
          "simulator/run",
          "simulator/swarm",
          "simulator/kubectl",
          "simulator/kube",
          "simulator/runner",
          "simulator/report",
          "simulator/advice",
          "simulator/lessons",
          "server",
          "sweep",
          "cli");

  private final List<Change> changes;

  /**
   * A change of all sources.
   *
   * @param from a regular expression; it must match somewhere
   */
  record Change(String from, String to) {}

  ChangedBuild(Change... changes) {
    this.changes = List.of(changes);
  }

  /**
   * Loads it and makes a program of it that needs nothing to begin with.
   *
   * @param program its class here; there it is another of the same name
   * @param face how it is called: an interface of the platform's, which all loaders share
   */
  <T> T load(Class<? extends T> program, Class<T> face) {
    try {
      var urls = new ArrayList<URL>();
      for (String entry : compile().split(File.pathSeparator, -1)) {
        urls.add(Path.of(entry).toUri().toURL());
      }
      var loader =
          new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
      return face.cast(loader.loadClass(program.getName()).getConstructor().newInstance());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Compiles it; returns the class path that a JVM needs to run it. */
  String compile() throws IOException {
    Path classes = Files.createTempDirectory("changed");
    String others = System.getProperty("java.class.path");
    var sources = new ArrayList<SimpleJavaFileObject>();
    boolean[] made = new boolean[changes.size()];
    for (String module : MODULES) {
      Path root = Path.of("..").resolve(module).resolve("src/main/java");
      try (Stream<Path> files = Files.walk(root)) {
        for (Path file : files.filter(name -> name.toString().endsWith(".java")).toList()) {
          changed(Files.readString(file), made)
              .ifPresent(text -> sources.add(source(root.relativize(file), text)));
        }
      }
    }
    for (int i = 0; i < made.length; i++) {
      if (!made[i]) {
        throw new IllegalStateException("no source contains " + changes.get(i).from());
      }
    }
    var output = new StringWriter();
    var options = List.of("-proc:none", "-nowarn", "-d", classes.toString(), "-cp", others);
    if (!ToolProvider.getSystemJavaCompiler()
        .getTask(output, null, null, options, null, sources)
        .call()) {
      throw new IllegalStateException("cannot compile " + changes + ": " + output);
    }
    return classes + File.pathSeparator + others;
  }

  private Optional<String> changed(String source, boolean[] made) {
    String text = source;
    for (int i = 0; i < changes.size(); i++) {
      Change change = changes.get(i);
      String next = Pattern.compile(change.from()).matcher(text).replaceAll(change.to());
      made[i] |= !next.equals(text);
      text = next;
    }
    return text.equals(source) ? Optional.empty() : Optional.of(text);
  }

  private static SimpleJavaFileObject source(Path file, String text) {
    URI name = URI.create("string:///" + file.toString().replace(File.separatorChar, '/'));
    return new SimpleJavaFileObject(name, SimpleJavaFileObject.Kind.SOURCE) {
      @Override
      public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return text;
      }
    };
  }

  @Override
  public String toString() {
    return Arrays.toString(changes.toArray());
  }
}
