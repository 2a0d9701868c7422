package dev.swarmsim.browser.jdk;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.swarmsim.browser.compile.BrowserBuild;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Finds the regular expressions and format specifiers of the simulator's classes. */
final class MainLiterals {
  private static final Pattern SPECIFIER = Pattern.compile("%[-,+0]*\\d*(\\.\\d+)?[dfsxX]");
  private static final Pattern REGEX_SYNTAX =
      Pattern.compile("\\\\[dswSbRhp.]|\\(\\?|[\\]).][*+?{]");
  private static final Pattern PIECE = Pattern.compile("\\w+|.");
  private static final Set<String> REGEX_METHODS =
      Set.of("compile", "matches", "split", "replaceAll", "replaceFirst");

  private final Set<String> specifiers = new TreeSet<>();
  private final Map<String, Integer> flagsByRegex = new TreeMap<>();

  /**
   * Returns lines of hexadecimal fields: "format" and a specifier, or flags, a regex and inputs.
   */
  static String rows(int seed) throws IOException, ReflectiveOperationException {
    var literals = new MainLiterals();
    for (Path entry : BrowserBuild.classPath()) {
      try (var jar = Files.isDirectory(entry) ? null : FileSystems.newFileSystem(entry)) {
        literals.scan(jar == null ? entry : jar.getPath("/"));
      }
    }
    var rows = new StringBuilder();
    literals.specifiers.forEach(specifier -> rows.append(row(List.of("format", specifier))));
    literals.flagsByRegex.forEach(
        (regex, flags) -> rows.append(regexRow(regex, flags, new Random(seed))));
    return rows.toString();
  }

  private void scan(Path root) throws IOException, ReflectiveOperationException {
    if (!Files.exists(root.resolve("dev/swarmsim"))
        || Files.exists(root.resolve("dev/swarmsim/browser"))) {
      return;
    }
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
        var type = new ClassNode();
        new ClassReader(Files.readAllBytes(file)).accept(type, ClassReader.SKIP_DEBUG);
        type.methods.forEach(method -> method.instructions.forEach(this::addConstant));
        addPatternFields(type);
      }
    }
  }

  private void addConstant(AbstractInsnNode instruction) {
    if (instruction instanceof LdcInsnNode load && load.cst instanceof String text) {
      SPECIFIER.matcher(text).results().forEach(match -> specifiers.add(match.group()));
      if (takesRegex(load.getNext())
          || takesRegex(load.getNext().getNext())
          || (text.length() < 300 && REGEX_SYNTAX.matcher(text).find())) {
        flagsByRegex.putIfAbsent(text, 0);
      }
    }
  }

  private static boolean takesRegex(AbstractInsnNode instruction) {
    return instruction instanceof MethodInsnNode call && REGEX_METHODS.contains(call.name);
  }

  /** Adds the patterns that have flags or are composed at run time. */
  private void addPatternFields(ClassNode type) throws ReflectiveOperationException {
    for (FieldNode node : type.fields) {
      if (node.desc.equals("Ljava/util/regex/Pattern;")
          && (node.access & Opcodes.ACC_STATIC) != 0) {
        Field field = Class.forName(type.name.replace('/', '.')).getDeclaredField(node.name);
        field.setAccessible(true);
        var pattern = (Pattern) field.get(null);
        flagsByRegex.put(pattern.pattern(), pattern.flags());
      }
    }
  }

  /** Grows inputs from pieces of the regex, and keeps a piece if a match is still possible. */
  @SuppressWarnings("JdkObsolete") // Only hitEnd recognizes the start of a match.
  private static String regexRow(String regex, int flags, Random random) {
    Matcher matcher;
    try {
      matcher = Pattern.compile(regex, flags).matcher("");
    } catch (PatternSyntaxException otherText) {
      return "";
    }
    var pieces =
        new ArrayList<>(List.of(" ", "\n", "\r\n", "\t", "7", "b", "F", "é", "😀", "\33", "_"));

    PIECE.matcher(regex).results().map(MatchResult::group).distinct().forEach(pieces::add);
    regex.codePoints().distinct().mapToObj(Character::toString).forEach(pieces::add);
    var fields = new ArrayList<>(List.of(Integer.toString(flags), regex, ""));
    for (int input = 0; input < 5; input++) {
      String text = "";
      String piece = "";
      for (int attempt = 0; attempt < 600 && text.length() < 70; attempt++) {
        piece = pieces.get(random.nextInt(pieces.size()));
        boolean matches = matcher.reset(text + piece).matches();
        text += matches || matcher.hitEnd() ? piece : "";
        if (matches && random.nextInt(4) == 0) {
          break;
        }
      }
      String noise = pieces.get(random.nextInt(pieces.size()));
      fields.addAll(List.of(text, noise + text + pieces.get(input) + text + noise));
    }
    return row(fields);
  }

  private static String row(List<String> fields) {
    return fields.stream()
        .map(field -> HexFormat.of().formatHex(field.getBytes(UTF_8)))
        .collect(Collectors.joining(" ", "", "\n"));
  }
}
