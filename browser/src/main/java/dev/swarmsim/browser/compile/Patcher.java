package dev.swarmsim.browser.compile;

import static org.objectweb.asm.Opcodes.ACC_ABSTRACT;
import static org.objectweb.asm.Opcodes.ACC_NATIVE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ASM9;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.SimpleRemapper;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Writes changed copies of library classes. A change that matches nothing is an error. */
public final class Patcher {
  private static final String ORIGINAL = "original";

  private final Map<String, ClassNode> changed = new TreeMap<>();
  private final List<String> problems = new ArrayList<>();

  Patcher() {}

  /** Returns the unchanged class with this binary or internal name, or TeaVM's version of it. */
  public static ClassNode read(String name) throws IOException {
    try (InputStream in = ClassLoader.getSystemResourceAsStream(path(name) + ".class")) {
      if (in == null) {
        throw new IllegalArgumentException("no class " + name + " is on the class path");
      }
      var node = new ClassNode();
      new ClassReader(in).accept(node, 0);
      return node;
    }
  }

  /** Returns the copy of a library class that will be compiled, for changes in place. */
  public ClassNode edit(String name) throws IOException {
    if (!changed.containsKey(path(name))) {
      put(read(name));
    }
    return changed.get(path(name));
  }

  /** Adds a generated class, or replaces a library class. */
  public void put(ClassNode node) {
    if (node.name.startsWith("dev/swarmsim/")
        && ClassLoader.getSystemResource(node.name + ".class") != null) {
      throw new IllegalArgumentException(node.name + " is our own class; change its source");
    }
    changed.put(node.name, node);
  }

  /** Applies the changes that these classes declare, and writes the results to a directory. */
  void apply(List<Class<?>> types, Path directory)
      throws IOException, ReflectiveOperationException {
    for (Class<?> type : types) {
      if (ClassRewrite.class.isAssignableFrom(type) && !type.isInterface()) {
        type.asSubclass(ClassRewrite.class).getConstructor().newInstance().apply(this);
      }
    }
    for (Class<?> type : types) {
      for (Cut cut : type.getAnnotationsByType(Cut.class)) {
        cut(cut);
      }
      for (Addition addition : type.getAnnotationsByType(Addition.class)) {
        for (String target : addition.value()) {
          merge(type, edit(target), false);
        }
      }
      for (Patch patch : type.getAnnotationsByType(Patch.class)) {
        for (String target : patch.value()) {
          merge(type, edit(target), true);
        }
      }
    }
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(String.join("\n", problems));
    }
    for (ClassNode node : changed.values()) {
      var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
      node.accept(writer);
      Path file = directory.resolve(node.name + ".class");
      Files.createDirectories(file.getParent());
      Files.write(file, writer.toByteArray());
    }
  }

  private void merge(Class<?> type, ClassNode target, boolean replaces) throws IOException {
    ClassNode patch = moved(type, target);
    String prefix = type.getName() + ": " + target.name;
    for (FieldNode field : patch.fields) {
      boolean exists = target.fields.stream().anyMatch(old -> old.name.equals(field.name));
      if (!exists && (field.access & ACC_PRIVATE) != 0) {
        target.fields.add(field);
      } else if (!exists) {
        problems.add(prefix + " has no field " + field.name);
      }
    }
    for (MethodNode method : patch.methods) {
      String key = key(method);
      if (!hasBody(method) || key.equals("<init>()V")) {
        continue;
      }
      if (has(target, key) != replaces && !(replaces && isHelper(patch, method))) {
        problems.add(prefix + (replaces ? " has no method " : " already has ") + key);
      }
      String alias = ORIGINAL + Character.toUpperCase(key.charAt(0));
      MethodNode old = declared(target, key);
      if (old != null && declared(patch, alias + key.substring(1)) != null) {
        old.name = alias + old.name.substring(1);
      } else {
        target.methods.remove(old);
      }
      target.methods.add(method);
    }
    for (MethodNode method : patch.methods) {
      if (!hasBody(method) && !has(target, key(method))) {
        problems.add(prefix + " has no method " + key(method));
      }
    }
  }

  /** Renames a patch to its target. Its lambdas get names that the target does not use. */
  private static ClassNode moved(Class<?> type, ClassNode target) throws IOException {
    ClassNode patch = read(type.getName());
    var names = new HashMap<>(Map.of(patch.name, target.name));
    for (MethodNode method : patch.methods) {
      if (method.name.startsWith("lambda$")) {
        names.put(patch.name + "." + method.name + method.desc, method.name + type.getSimpleName());
      }
    }
    var moved = new ClassNode();
    patch.accept(new ClassRemapper(moved, new SimpleRemapper(ASM9, names)));
    return moved;
  }

  private static boolean isHelper(ClassNode patch, MethodNode method) {
    for (MethodNode caller : patch.methods) {
      for (AbstractInsnNode instruction : caller.instructions) {
        if (instruction instanceof MethodInsnNode call && call.name.equals(method.name)) {
          return (method.access & ACC_PRIVATE) != 0;
        }
      }
    }
    return method.name.startsWith("lambda$");
  }

  private void cut(Cut cut) throws IOException {
    for (String pattern : cut.methods()) {
      List<MethodNode> methods =
          edit(cut.type()).methods.stream()
              .filter(Patcher::hasBody)
              .filter(method -> method.name.matches(pattern) || key(method).matches(pattern))
              .toList();
      if (methods.isEmpty()) {
        problems.add(cut.type() + " has no method " + pattern + " to cut");
      }
      methods.forEach(method -> replaceBody(method, cut));
    }
  }

  private static void replaceBody(MethodNode method, Cut cut) {
    method.instructions.clear();
    method.tryCatchBlocks.clear();
    method.localVariables = null;
    var code = new GeneratorAdapter(method, method.access, method.name, method.desc);
    if (!cut.returnsDefault()) {
      String message =
          "%s.%s is not supported in a browser: %s"
              .formatted(cut.type(), method.name, cut.reason());
      code.throwException(Type.getType(UnsupportedOperationException.class), message);
      return;
    }
    switch (code.getReturnType().getSort()) {
      case Type.VOID -> {}
      case Type.OBJECT, Type.ARRAY -> code.push((String) null);
      case Type.LONG -> code.push(0L);
      case Type.FLOAT -> code.push(0f);
      case Type.DOUBLE -> code.push(0d);
      default -> code.push(0);
    }
    code.returnValue();
  }

  private static boolean has(ClassNode type, String key) throws IOException {
    if (declared(type, key) != null) {
      return true;
    }
    if (key.startsWith("<") || type.name.equals(path("java.lang.Object"))) {
      return false;
    }
    for (String parent : type.interfaces) {
      if (has(read(parent), key)) {
        return true;
      }
    }
    return has(read(type.superName), key);
  }

  private static MethodNode declared(ClassNode type, String key) {
    return type.methods.stream().filter(method -> key(method).equals(key)).findAny().orElse(null);
  }

  private static boolean hasBody(MethodNode method) {
    return (method.access & (ACC_NATIVE | ACC_ABSTRACT)) == 0;
  }

  /** Returns the name and descriptor, with the JDK's names for TeaVM's classes. */
  private static String key(MethodNode method) {
    String descriptor = method.desc.replaceAll("org/teavm/classlib/(java/[a-z/]*)T", "$1");
    return method.name + descriptor.replace("org/threeten/bp/", "java/time/");
  }

  private static String path(String name) {
    return name.replace('.', '/')
        .replaceFirst("^java/time/", "org/threeten/bp/")
        .replaceFirst("^java/.*/", "org/teavm/classlib/$0T");
  }
}
