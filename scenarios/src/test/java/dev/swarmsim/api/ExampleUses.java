package dev.swarmsim.api;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * Finds the types and members that the manual's examples use or override. Every later version must
 * compile the examples of a release, so these are bound too.
 */
final class ExampleUses extends TreePathScanner<Void, String> {
  private final JavacTask task;
  private final Map<Element, String> used = new LinkedHashMap<>();

  private ExampleUses(JavacTask task) {
    this.task = task;
  }

  private static final class Example extends SimpleJavaFileObject {
    private final String text;

    Example(String page, int number, String text) {
      super(URI.create("example:/%s#%d".formatted(page, number)), Kind.SOURCE);
      this.text = text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return text;
    }

    @Override
    public boolean isNameCompatible(String simpleName, Kind kind) {
      return !simpleName.endsWith("-info");
    }
  }

  /** Returns our types and members, each with the first page that uses it. */
  static Map<Element, String> in(Manual manual, MavenModules modules) {
    var sources = new ArrayList<JavaFileObject>();
    for (String page : manual.pages().keySet()) {
      manual.examples(page).forEach(text -> sources.add(new Example(page, sources.size(), text)));
    }
    if (sources.isEmpty()) {
      return Map.of();
    }
    // Some examples need clients that are not on this class path. Our names are resolved anyway.
    List<String> options =
        List.of("-proc:none", "--should-stop=ifError=FLOW", "-cp", SignatureReader.path(modules));
    var errors = new DiagnosticCollector<JavaFileObject>();
    var task =
        (JavacTask)
            ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, errors, options, null, sources);
    var uses = new ExampleUses(task);
    try {
      Iterable<? extends CompilationUnitTree> units = task.parse();
      task.analyze();
      requireUniqueNames(errors);
      for (CompilationUnitTree unit : units) {
        uses.scan(new TreePath(unit), page(unit.getSourceFile()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return uses.used;
  }

  /** The compiler skips the second class of a name, so its uses would go unnoticed. */
  private static void requireUniqueNames(DiagnosticCollector<JavaFileObject> errors) {
    for (Diagnostic<? extends JavaFileObject> error : errors.getDiagnostics()) {
      if (error.getCode().equals("compiler.err.duplicate.class")) {
        throw new IllegalArgumentException(
            "%s: %s; give each example of the manual a name of its own"
                .formatted(page(error.getSource()), error.getMessage(Locale.ROOT)));
      }
    }
  }

  private static String page(JavaFileObject example) {
    return example.toUri().getPath().substring(1);
  }

  @Override
  public Void scan(Tree tree, String page) {
    if (tree != null) {
      Element element = Trees.instance(task).getElement(new TreePath(getCurrentPath(), tree));
      if (element instanceof ExecutableElement method && tree instanceof MethodTree) {
        addOverridden(method, method.getEnclosingElement().asType(), page);
      } else if (element != null) {
        add(element, page);
      }
    }
    return super.scan(tree, page);
  }

  private void addOverridden(ExecutableElement method, TypeMirror type, String page) {
    for (TypeMirror supertype : task.getTypes().directSupertypes(type)) {
      List<? extends Element> members = task.getTypes().asElement(supertype).getEnclosedElements();
      for (ExecutableElement other : ElementFilter.methodsIn(members)) {
        if (task.getElements()
            .overrides(method, other, (TypeElement) method.getEnclosingElement())) {
          add(other, page);
        }
      }
      addOverridden(method, supertype, page);
    }
  }

  private void add(Element element, String page) {
    ElementKind kind = element.getKind();
    boolean member = element instanceof ExecutableElement || kind.isField();
    boolean resolved = element.asType().getKind() != TypeKind.ERROR;
    if (resolved
        && (member || kind.isDeclaredType())
        && SignatureReader.isOurs(member ? element.getEnclosingElement() : element)) {
      used.putIfAbsent(element, page);
    }
  }
}
