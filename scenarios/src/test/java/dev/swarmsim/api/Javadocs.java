package dev.swarmsim.api;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Finds the Javadoc of compiled types and members in the sources of a checkout. */
final class Javadocs {
  private final MavenModules modules;

  /** The comments of each parsed file, by keys such as {@code Effect.Send.of(MemberId,int)}. */
  private final Map<Path, Map<String, String>> files = new HashMap<>();

  Javadocs(MavenModules modules) {
    this.modules = modules;
  }

  /** Returns the comment as one line. It is empty if there is none, as in generated code. */
  String of(Element element) {
    return modules
        .source(SignatureReader.typeOf(element))
        .map(source -> files.computeIfAbsent(source, Javadocs::parse).get(key(element)))
        .orElse("");
  }

  private static String key(Element element) {
    String name = element.getSimpleName().toString();
    if (element instanceof ExecutableElement method) {
      name += parameters(method.getParameters().stream().map(Element::asType));
    }
    Element outer = element.getEnclosingElement();
    return outer.getKind().isDeclaredType() ? key(outer) + "." + name : name;
  }

  /** Keeps only the simple names, in which a source and its class file agree. */
  private static String parameters(Stream<?> types) {
    return types
        .map(type -> type.toString().replace("...", "[]").replaceAll("<.*>|@[\\w.]+ |\\w+\\.", ""))
        .collect(Collectors.joining(",", "(", ")"));
  }

  private static Map<String, String> parse(Path source) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    var comments = new HashMap<String, String>();
    try (StandardJavaFileManager manager =
        compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      var task =
          (JavacTask)
              compiler.getTask(null, manager, null, null, null, manager.getJavaFileObjects(source));
      for (CompilationUnitTree unit : task.parse()) {
        for (Tree type : unit.getTypeDecls()) {
          collect(Trees.instance(task), new TreePath(new TreePath(unit), type), "", comments);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return comments;
  }

  private static void collect(
      Trees trees, TreePath path, String prefix, Map<String, String> comments) {
    String comment =
        Objects.requireNonNullElse(trees.getDocComment(path), "").replaceAll("\\s+", " ");
    if (path.getLeaf() instanceof ClassTree type) {
      String key = prefix + type.getSimpleName();
      comments.put(key, comment);
      for (Tree member : type.getMembers()) {
        collect(trees, new TreePath(path, member), key + ".", comments);
      }
    } else if (path.getLeaf() instanceof MethodTree method) {
      String parameters = parameters(method.getParameters().stream().map(VariableTree::getType));
      comments.put(prefix + method.getName() + parameters, comment);
    } else if (path.getLeaf() instanceof VariableTree field) {
      comments.put(prefix + field.getName(), comment);
    }
  }
}
