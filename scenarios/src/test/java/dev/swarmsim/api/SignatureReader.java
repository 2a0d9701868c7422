package dev.swarmsim.api;

import com.sun.source.util.JavacTask;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.Parameterizable;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;
import javax.tools.ToolProvider;

/**
 * Reads what a program can use of a compiled type, through the compiler, so that no class is
 * initialized. Our types are named without {@code dev.swarmsim.}, as in {@code raft.Effect.Send}.
 *
 * <p>Inherited members are listed with the type, so a member may move to a supertype. Of a protobuf
 * message only the getters and field numbers are listed: they determine its builder.
 */
final class SignatureReader {
  private static final String ROOT = "dev.swarmsim.";
  private static final Pattern OUR_TYPE =
      Pattern.compile(
          "(?<![\\w.\"])(?:raft|scheduler|kubernetes|simulator|server|cli|testkit)(?:\\.[a-z]\\w*)*(?:\\.[A-Z]\\w*)+");
  private static final Pattern PROTOBUF_FIELD =
      Pattern.compile(
          "(?!.*(OrBuilder|ForType|SerializedSize|ValueDescriptor|ByteString get\\w+Bytes\\())(.*"
              + " (get|has)[A-Z].*|.*_FIELD_NUMBER .*|constant .*)");

  private final Elements elements;
  private final Types types;

  /** The listed members of each type that was read, by the texts of their signatures. */
  private final Map<TypeElement, Map<String, Element>> members = new HashMap<>();

  private SignatureReader(String path) {
    var task =
        (JavacTask)
            ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, null, List.of("-proc:none", "-cp", path), null, null);
    elements = task.getElements();
    types = task.getTypes();
  }

  static SignatureReader of(MavenModules modules) {
    return new SignatureReader(path(modules));
  }

  /** Returns a class path of the modules, with the libraries of this JVM's class path. */
  static String path(MavenModules modules) {
    Stream<String> libraries =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> entry.endsWith(".jar"))
            .filter(entry -> !Path.of(entry).getFileName().toString().startsWith("swarmsim"));
    Stream<String> classes = modules.all().stream().map(module -> module.classes().toString());
    return Stream.concat(classes, libraries).collect(Collectors.joining(File.pathSeparator));
  }

  /** Returns {@code raft.Effect} for {@code raft.Effect.Send}. */
  static String topLevel(String type) {
    return type.replaceFirst("(\\.[A-Z]\\w*)\\..*", "$1");
  }

  /** Returns {@code dev/swarmsim/raft/Effect} for {@code raft.Effect.Send}. */
  static String topLevelPath(String type) {
    return (ROOT + topLevel(type)).replace('.', '/');
  }

  /** Returns the name of a type, or of the type that declares a member. */
  static String typeOf(Element element) {
    return element instanceof TypeElement type
        ? text(type.getQualifiedName())
        : typeOf(element.getEnclosingElement());
  }

  static boolean isOurs(Element type) {
    return type.toString().startsWith(ROOT);
  }

  /** Returns our types that occur in a signature. */
  static List<String> typesIn(Signature signature) {
    return OUR_TYPE.matcher(signature.text()).results().map(match -> match.group()).toList();
  }

  /**
   * Returns the declaration of a type and then the rest, sorted; empty unless the type is
   * accessible.
   */
  Optional<List<Signature>> signatures(String name) {
    return accessible(name).map(this::signatures);
  }

  boolean isPublic(String name) {
    return accessible(name).isPresent();
  }

  /** Returns the compiler's view of an accessible type. */
  TypeElement element(String name) {
    return accessible(name).orElseThrow();
  }

  /** Returns the member that a signature describes; empty for the other lines of a type. */
  Optional<Element> member(String name, Signature signature) {
    return accessible(name).map(type -> members(type).get(signature.text()));
  }

  private Map<String, Element> members(TypeElement type) {
    return members.computeIfAbsent(type, this::readMembers);
  }

  private Map<String, Element> readMembers(TypeElement type) {
    var found = new HashMap<String, Element>();
    for (Element member : elements.getAllMembers(type)) {
      if (isListed(member, type)) {
        // A method can be inherited twice, with and without a body.
        found.merge(
            signature(type, member).text(),
            member,
            (one, other) -> one.getModifiers().contains(Modifier.ABSTRACT) ? other : one);
      }
    }
    return found;
  }

  /** Returns the accessible types that are declared directly inside a type. */
  List<String> nestedIn(String name) {
    TypeElement type = element(name);
    return ElementFilter.typesIn(type.getEnclosedElements()).stream()
        .filter(nested ->
            isAccessible(nested)
                && !(isProtobuf(type) && nested.getSimpleName().toString().endsWith("Builder")))
        .map(nested -> text(nested.getQualifiedName()))
        .toList();
  }

  private Optional<TypeElement> accessible(String name) {
    return Optional.ofNullable(elements.getTypeElement(ROOT + name))
        .filter(SignatureReader::isAccessible);
  }

  private List<Signature> signatures(TypeElement type) {
    SortedMap<String, Signature> sorted = new TreeMap<>();
    boolean protobuf = isProtobuf(type);
    for (Element member : members(type).values()) {
      Signature signature = signature(type, member);
      if (!protobuf || PROTOBUF_FIELD.matcher(signature.text()).matches()) {
        sorted.put(signature.text(), signature);
      }
    }
    var all = new ArrayList<Signature>();
    all.add(declaration(type));
    for (String supertype : protobuf ? Set.<String>of() : supertypes(type.asType())) {
      all.add(new Signature(List.of(), "extends " + supertype));
    }
    type.getPermittedSubclasses().stream()
        .filter(subtype -> isAccessible(types.asElement(subtype)))
        .map(subtype -> "permits " + text(types.erasure(subtype)))
        .sorted()
        .forEach(line -> all.add(new Signature(List.of(), line)));
    all.addAll(sorted.values());
    return all;
  }

  private Signature declaration(TypeElement type) {
    String kind =
        switch (type.getKind()) {
          case ENUM -> "enum";
          case RECORD -> "record";
          case INTERFACE -> "interface";
          case ANNOTATION_TYPE -> "@interface";
          default -> isProtobuf(type) ? "message" : "class";
        };
    String components =
        type.getKind() != ElementKind.RECORD
            ? ""
            : type.getRecordComponents().stream()
                .map(component -> text(component.asType()) + " " + component.getSimpleName())
                .collect(Collectors.joining(", ", "(", ")"));
    List<String> modifiers =
        modifiers(type).stream()
            .filter(word ->
                kind.equals("class")
                    || word.equals("protected")
                    || (word.equals("sealed") && kind.equals("interface")))
            .toList();
    return new Signature(modifiers, kind + typeParameters(type) + components);
  }

  private Signature signature(TypeElement type, Element member) {
    if (member.getKind() == ElementKind.ENUM_CONSTANT) {
      return new Signature(List.of(), "constant " + member.getSimpleName());
    }
    TypeMirror seen = types.asMemberOf((DeclaredType) type.asType(), member);
    String text;
    if (member instanceof ExecutableElement method) {
      text = method(method, (ExecutableType) seen);
    } else {
      Object constant = ((VariableElement) member).getConstantValue();
      text =
          text(seen)
              + " "
              + member.getSimpleName()
              + (constant == null ? "" : " = " + elements.getConstantExpression(constant));
    }
    // Compiled programs link to the erasure of the declaration, wherever it is inherited from.
    String erased = text(types.erasure(member.asType()));
    return new Signature(
        modifiers(member),
        erased.equals(text(types.erasure(seen))) ? text : text + " erased " + erased);
  }

  private String method(ExecutableElement method, ExecutableType seen) {
    String parameters =
        seen.getParameterTypes().stream()
            .map(SignatureReader::text)
            .collect(Collectors.joining(", "));
    if (method.isVarArgs()) {
      parameters = parameters.replaceFirst("\\[]$", "...");
    }
    String checked =
        seen.getThrownTypes().stream()
            .filter(this::isChecked)
            .map(SignatureReader::text)
            .sorted()
            .collect(Collectors.joining(", "));
    String name =
        method.getKind() == ElementKind.CONSTRUCTOR
            ? "new"
            : text(seen.getReturnType()) + " " + method.getSimpleName();
    return "%s %s(%s)%s"
        .formatted(
            typeParameters(method), name, parameters, checked.isEmpty() ? "" : " throws " + checked)
        .strip();
  }

  private Set<String> supertypes(TypeMirror type) {
    var all = new TreeSet<String>();
    for (TypeMirror supertype : types.directSupertypes(type)) {
      if (!text(types.erasure(supertype)).matches("Object|Record|Enum")) {
        if (isAccessible(types.asElement(supertype))) {
          all.add(text(supertype));
        }
        all.addAll(supertypes(supertype));
      }
    }
    return all;
  }

  /** Leaves out what every object, record or enum has, and what other libraries implement. */
  private static boolean isListed(Element member, TypeElement type) {
    var owner = (TypeElement) member.getEnclosingElement();
    boolean notInherited =
        owner.getKind().isInterface()
            && member.getKind() == ElementKind.METHOD
            && member.getModifiers().contains(Modifier.STATIC);
    boolean mustBeImplemented =
        member.getModifiers().contains(Modifier.ABSTRACT)
            && type.getModifiers().contains(Modifier.ABSTRACT);
    return isAccessible(member)
        && (member instanceof ExecutableElement || member.getKind().isField())
        && (isOurs(owner) || mustBeImplemented)
        && (owner.equals(type) || !notInherited)
        && !member.toString().matches("toString\\(\\)|hashCode\\(\\)|equals\\(java.lang.Object\\)")
        && !(type.getKind() == ElementKind.ENUM
            && member.toString().matches("values\\(\\)|valueOf\\(java.lang.String\\)"));
  }

  private static boolean isAccessible(Element element) {
    return element.getModifiers().contains(Modifier.PUBLIC)
        || element.getModifiers().contains(Modifier.PROTECTED);
  }

  private boolean isProtobuf(TypeElement type) {
    return types.directSupertypes(type.asType()).stream()
        .anyMatch(supertype -> supertype.toString().startsWith("com.google.protobuf."));
  }

  private boolean isChecked(TypeMirror thrown) {
    return Stream.of("java.lang.RuntimeException", "java.lang.Error")
        .noneMatch(name -> types.isSubtype(thrown, elements.getTypeElement(name).asType()));
  }

  private static List<String> modifiers(Element element) {
    List<String> present = element.getModifiers().stream().map(Modifier::toString).toList();
    return Signature.MODIFIERS.stream().filter(present::contains).toList();
  }

  private static String typeParameters(Parameterizable generic) {
    return generic.getTypeParameters().isEmpty()
        ? ""
        : generic.getTypeParameters().stream()
            .map(parameter ->
                parameter
                    + " extends "
                    + parameter.getBounds().stream()
                        .map(SignatureReader::text)
                        .collect(Collectors.joining(" & ")))
            .collect(Collectors.joining(", ", "<", ">"))
            .replace(" extends Object", "");
  }

  /** Drops type annotations, which only newer compilers show, and the common package names. */
  private static String text(Object type) {
    return type.toString()
        .replaceAll("@[\\w.]+ ", "")
        .replace("...", "[]")
        .replace(ROOT, "")
        .replaceAll("java\\.(lang|util)\\.(?=[A-Z])", "");
  }
}
