package dev.swarmsim.api;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;

/**
 * What a built checkout would promise as a release: its supported types as they are, and the
 * internal types as the earlier releases promised them. {@code scripts/record-release} runs it.
 */
final class NextRelease {
  static final String INTERNAL = "Internal: not a supported API.";

  /** Also finds a mistyped mark, which would otherwise become a promise. */
  private static final Pattern MARK =
      Pattern.compile("(?i)\\bnot (a )?supported API|^ ?Internal[:;,.]");

  private final MavenModules modules;
  private final SignatureReader reader;
  private final Javadocs javadocs;
  private final SupportedTypes supported;
  private final Manual manual;
  private final List<Release> earlier;
  private final Release release;

  /** The types inside supported ones that are marked as internal, with their nested types. */
  private final Set<String> marked = new HashSet<>();

  /**
   * @param earlier the releases so far, oldest first
   */
  NextRelease(
      MavenModules modules, SupportedTypes supported, Manual manual, List<Release> earlier) {
    this.modules = modules;
    this.reader = SignatureReader.of(modules);
    this.javadocs = new Javadocs(modules);
    this.supported = supported;
    this.manual = manual;
    this.earlier = earlier;
    this.release = previous().next("next", "");
    release.artifacts().clear();
    for (MavenModules.Module module : modules.all()) {
      String artifact = module.artifact();
      release.artifacts().put(artifact, List.copyOf(modules.deliveredBy(artifact)));
    }
    release.supported().addAll(supported.names());
    supported.names().forEach(this::promise);
  }

  /** Reads a checkout, with the releases and the list of left-out words in {@code api}. */
  static NextRelease of(Path checkout, Path api) throws IOException {
    MavenModules modules = MavenModules.of(checkout);
    return new NextRelease(
        modules, SupportedTypes.of(checkout, modules), Manual.of(checkout, api), Release.in(api));
  }

  /**
   * Writes a release's file. Arguments: its built checkout, the directory {@code api}, its name.
   */
  public static void main(String[] arguments) throws IOException {
    Path api = Path.of(arguments[1]);
    NextRelease next = of(Path.of(arguments[0]), api);
    List<String> problems = next.problems();
    if (!problems.isEmpty()) {
      problems.forEach(System.err::println);
      System.exit(1);
    }
    Release.write(Release.file(api, arguments[2]), next.release.differencesFrom(next.previous()));
  }

  Release release() {
    return release;
  }

  /** Returns a line for each place that would bind more of the internal types. */
  List<String> problems() throws IOException {
    var problems = new ArrayList<String>();
    for (String type : previous().supported()) {
      if (!supported.contains(type)) {
        problems.add(type + " was released as supported; keep it in " + SupportedTypes.FILE);
      }
    }
    release.types().forEach((type, promised) -> addLeaks(type, promised, problems));
    addNamesInManual(problems);
    ExampleUses.in(manual, modules)
        .forEach((element, page) -> {
          if (!isPromised(element)) {
            problems.add(
                "%s: an example uses %s, which is internal; use only supported members"
                    .formatted(page, describe(element)));
          }
        });
    return problems;
  }

  private void addNamesInManual(List<String> problems) throws IOException {
    Map<String, String> pages = manual.wordsInCode();
    for (MavenModules.Module module : modules.all()) {
      for (String type : module.types()) {
        String page = pages.get(type.substring(type.lastIndexOf('.') + 1));
        if (page != null && reader.isPublic(type) && !isPromised(type)) {
          problems.add(
              ("%s names the internal type %s; remove that name, or support the type, or add the"
                      + " word to api/left-out.txt if the page means something else")
                  .formatted(page, type));
        }
      }
    }
  }

  private boolean isPromised(String type) {
    return release.types().containsKey(type) || promises(type).findAny().isPresent();
  }

  /** Returns whether this release or an earlier one promises a type or a member. */
  private boolean isPromised(Element element) {
    String type = SignatureReader.typeOf(element);
    if (modules.source(type).isEmpty() && reader.isPublic(type)) {
      // Of protobuf's classes, a release lists only what determines the rest.
      return isPromised(SignatureReader.topLevel(type).replaceFirst("OrBuilder$", ""));
    }
    if (element.getKind().isDeclaredType()) {
      return isPromised(type);
    }
    return element.getSimpleName().toString().matches("toString|hashCode|equals|values|valueOf")
        || Stream.concat(Stream.of(release), earlier.stream()).anyMatch(one -> lists(one, element));
  }

  /** Returns whether a release lists a member, with its own type or with one that inherits it. */
  private boolean lists(Release one, Element member) {
    String name =
        member.getKind() == ElementKind.CONSTRUCTOR ? "new(" : " " + member.getSimpleName();
    for (Map.Entry<String, Release.Type> type : one.types().entrySet()) {
      for (Signature signature : type.getValue().signatures()) {
        if (signature.text().contains(name)
            && reader
                .member(type.getKey(), signature)
                .map(NextRelease::describe)
                .equals(Optional.of(describe(member)))) {
          return true;
        }
      }
    }
    return false;
  }

  private static String describe(Element element) {
    String type = SignatureReader.typeOf(element);
    return element.getKind().isDeclaredType() ? type : type + "." + element;
  }

  private void addLeaks(String type, Release.Type promised, List<String> problems) {
    for (Signature signature : promised.signatures()) {
      if (isReleased(type, signature)) {
        continue;
      }
      for (String named : SignatureReader.typesIn(signature)) {
        if (!supported.contains(named) || marked.contains(named)) {
          problems.add(
              ("%s: \"%s\" names the internal type %s; support that type, or add to the member's"
                      + " Javadoc: %s")
                  .formatted(type, signature, named, INTERNAL));
        }
      }
    }
  }

  private Release previous() {
    return earlier.isEmpty() ? Release.empty() : earlier.getLast();
  }

  /** Adds a supported type with its nested types, but nothing that is new and internal. */
  private void promise(String type) {
    Optional<List<Signature>> today = reader.signatures(type);
    if (today.isEmpty()) {
      return;
    }
    if (isMarked(reader.element(type))) {
      mark(type);
      return;
    }
    List<Signature> signatures =
        today.get().stream()
            .filter(signature -> isReleased(type, signature) || !isInternal(type, signature))
            .toList();
    String artifact = modules.containing(type).orElseThrow().artifact();
    release.types().put(type, new Release.Type(artifact, signatures));
    if (mayGrow(type)) {
      release.growing().add(type);
    } else {
      release.growing().remove(type);
    }
    reader.nestedIn(type).forEach(this::promise);
  }

  private void mark(String type) {
    marked.add(type);
    reader.nestedIn(type).forEach(this::mark);
  }

  /**
   * A member is internal if it is marked so, or is inherited from a public internal type. A method
   * that programs must implement never is, and neither is a case that their switches must have.
   */
  private boolean isInternal(String type, Signature signature) {
    Optional<Element> member = reader.member(type, signature);
    boolean sealed = reader.element(type).getModifiers().contains(Modifier.SEALED);
    if (member.isEmpty() || signature.isCase() || (signature.is("abstract") && !sealed)) {
      return false;
    }
    Element owner = member.get().getEnclosingElement();
    boolean ofInternalType =
        owner.getModifiers().contains(Modifier.PUBLIC)
            && SignatureReader.isOurs(owner)
            && !supported.contains(SignatureReader.typeOf(owner));
    return ofInternalType || isMarked(member.get());
  }

  private boolean isMarked(Element element) {
    return MARK.matcher(javadocs.of(element)).find();
  }

  /** Protobuf's enums grow by its own rules; other types must say so in their Javadoc. */
  private boolean mayGrow(String type) {
    Element element = reader.element(type);
    return modules.source(type).isEmpty()
        ? element.getKind() == ElementKind.ENUM
        : javadocs.of(element).contains("needs a default");
  }

  private boolean isReleased(String type, Signature signature) {
    return promises(type)
        .flatMap(promised -> promised.signatures().stream())
        .anyMatch(released -> released.text().equals(signature.text()));
  }

  private Stream<Release.Type> promises(String type) {
    return earlier.stream().flatMap(one -> Stream.ofNullable(one.types().get(type)));
  }
}
