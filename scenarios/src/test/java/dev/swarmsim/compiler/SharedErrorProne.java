package dev.swarmsim.compiler;

import com.sun.source.util.JavacTask;
import com.sun.source.util.Plugin;
import javax.tools.JavaFileManager;
import javax.tools.StandardLocation;

/**
 * Loads Error Prone once for all compilations in Maven's JVM. javac would load it again for each of
 * them, and the JIT would start from nothing.
 *
 * <p>{@code scripts/test} adds this class to the JVM's own class path, where javac finds it before
 * the real plug-in of the same name. javac does not see the dependencies of Maven's plug-ins. A
 * build without this class makes the same checks.
 */
public final class SharedErrorProne implements Plugin {
  private static Class<? extends Plugin> errorProne;

  /** Makes the jar a Java agent, because {@code mvn} has no option that extends its class path. */
  public static void premain(String options) {}

  @Override
  public String getName() {
    return "ErrorProne";
  }

  @Override
  public void init(JavacTask task, String... arguments) {
    try {
      loadOnce(task).getConstructor().newInstance().init(task, arguments);
    } catch (ReflectiveOperationException failure) {
      throw new IllegalStateException("cannot load Error Prone from the processor path", failure);
    }
  }

  private static synchronized Class<? extends Plugin> loadOnce(JavacTask task)
      throws ReflectiveOperationException {
    if (errorProne == null) {
      errorProne =
          fileManager(task)
              .getClassLoader(StandardLocation.ANNOTATION_PROCESSOR_PATH)
              .loadClass("com.google.errorprone.ErrorProneJavacPlugin")
              .asSubclass(Plugin.class);
    }
    return errorProne;
  }

  /** {@code .mvn/jvm.config} exports these classes of javac, but {@code --release} hides them. */
  private static JavaFileManager fileManager(JavacTask task) throws ReflectiveOperationException {
    Object context = task.getClass().getMethod("getContext").invoke(task);
    return (JavaFileManager)
        context.getClass().getMethod("get", Class.class).invoke(context, JavaFileManager.class);
  }
}
