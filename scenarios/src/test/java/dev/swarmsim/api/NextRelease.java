package dev.swarmsim.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

  private final MavenModules modules;
  private final SignatureReader reader;
  private final Javadocs javadocs;
  private final SupportedTypes supported;
  private final List<String> inManual;
  private final List<Release> earlier;
  private final Release release;

  /** The types inside supported ones that are marked as internal, with their nested types. */
  private final Set<String> marked = new HashSet<>();

  /**
   * @param inManual the public types that the manual names
   * @param earlier the releases so far, oldest first
   */
  NextRelease(
      MavenModules modules,
      SupportedTypes supported,
      List<String> inManual,
      List<Release> earlier) {
    this.modules = modules;
    this.reader = SignatureReader.of(modules);
    this.javadocs = new Javadocs(modules);
    this.supported = supported;
    this.inManual = inManual;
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
        modules,
        SupportedTypes.of(checkout, modules),
        ManualNames.types(checkout, api, modules),
        Release.in(api));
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
    Files.writeString(
        Release.file(api, arguments[2]), next.release.differencesFrom(next.previous()));
  }

  Release release() {
    return release;
  }

  /** Returns a line for each place that would bind more of the internal types. */
  List<String> problems() {
    var problems = new ArrayList<String>();
    for (String type : previous().supported()) {
      if (!supported.contains(type)) {
        problems.add(type + " was released as supported; keep it in " + SupportedTypes.FILE);
      }
    }
    for (String type : inManual) {
      if (!supported.contains(type) && promises(type).findAny().isEmpty()) {
        problems.add(
            ("the manual names the internal type %s; remove that name, or support the type, or add"
                    + " the word to api/left-out.txt if the manual means something else")
                .formatted(type));
      }
    }
    release.types().forEach((type, promised) -> addLeaks(type, promised, problems));
    return problems;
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
    return javadocs.of(element).contains(INTERNAL);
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
