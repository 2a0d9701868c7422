package dev.swarmsim.browser.jdk;

import dev.swarmsim.browser.compile.Addition;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.teavm.classlib.java.util.TServiceLoader$Provider;

/** Reflection, services and the environment. */
final class RuntimePatches {
  private RuntimePatches() {}

  /** A browser has no environment variables. */
  @Addition("java.lang.System")
  static class EmptyEnvironment {
    public static Map<String, String> getenv() {
      return Map.of();
    }
  }

  /** picocli describes members with this. The text has no type arguments. */
  @Addition({"java.lang.reflect.Field", "java.lang.reflect.Method"})
  static class MemberDescription {
    public String toGenericString() {
      return toString();
    }
  }

  /** Libraries look for optional classes with this. */
  @Addition("java.lang.ClassLoader")
  static class ClassLoading {
    public Class<?> loadClass(String name) throws ClassNotFoundException {
      throw new ClassNotFoundException(name + ": a browser cannot load classes");
    }
  }

  /** Plugins and custom checks are loaded with this. */
  @Addition("java.util.ServiceLoader")
  static class ServiceStream {
    Object[] services;

    public Optional<Object> findFirst() {
      return Arrays.stream(services).findFirst();
    }

    public Stream<TServiceLoader$Provider<?>> stream() {
      return Arrays.stream(services).map(service -> () -> service);
    }
  }
}
