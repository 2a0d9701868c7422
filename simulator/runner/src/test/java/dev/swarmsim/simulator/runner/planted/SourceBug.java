package dev.swarmsim.simulator.runner.planted;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * A bug planted where no seam exists. One class of the product is compiled with changed source, and
 * a whole simulator is loaded around it. The product stays unchanged, and each bug has its own
 * classes.
 *
 * @param module the module of the source, such as {@code scheduler}
 * @param name the name of the class, with its package
 * @param right the original text, which must occur once
 * @param wrong its replacement
 */
record SourceBug(String module, String name, String right, String wrong) {

  /**
   * Loads a simulator with the bug, and makes a program of it that needs nothing to begin with.
   *
   * @param program its class here; there it is another of the same name
   * @param face how it is called: an interface of the platform's, which all loaders share
   */
  <T> T plant(Class<? extends T> program, Class<T> face) {
    try {
      Path classes = Files.createTempDirectory("planted");
      compile(classes);
      var loader = new URLClassLoader(path(classes), ClassLoader.getPlatformClassLoader());
      return face.cast(loader.loadClass(program.getName()).getConstructor().newInstance());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private void compile(Path classes) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    var output = new StringWriter();
    List<String> options =
        List.of(
            "-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path"));
    boolean done = compiler.getTask(output, null, null, options, null, List.of(source())).call();
    if (!done) {
      throw new IllegalStateException("planted in " + name + ": " + output);
    }
  }

  private SimpleJavaFileObject source() throws IOException {
    String file = name.replace('.', '/') + ".java";
    String text = Files.readString(sources().resolve(file));
    int at = text.indexOf(right);
    if (at < 0 || text.indexOf(right, at + 1) >= 0) {
      throw new IllegalStateException(
          "%s must say once what is to be changed in it: %s".formatted(file, right));
    }
    String planted = text.replace(right, wrong);
    return new SimpleJavaFileObject(
        URI.create("string:///" + file), SimpleJavaFileObject.Kind.SOURCE) {
      @Override
      public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return planted;
      }
    };
  }

  /** The sources of the module: beside this one, or below where the build is. */
  private Path sources() {
    Path below = Path.of(module, "src", "main", "java");
    return Files.isDirectory(below) ? below : Path.of("../..").resolve(below);
  }

  private static URL[] path(Path classes) throws MalformedURLException {
    var urls = new ArrayList<URL>();
    urls.add(classes.toUri().toURL());
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    return urls.toArray(URL[]::new);
  }
}
