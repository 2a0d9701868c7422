package dev.swarmsim.browser.jdk;

import static dev.swarmsim.browser.jdk.ProbeProgram.after;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.swarmsim.simulator.scenario.FileText;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.RoundingMode;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.text.MessageFormat;
import java.util.Arrays;
import java.util.Base64;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.ServiceLoader;
import java.util.StringJoiner;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Probes of strings, regular expressions, formats, encodings and the language's own methods. */
final class TextProbes {
  private static final String PIECES =
      "a|B|ab|1| |\t|\n|\r|,|é|É|ß|€|😀|\u2003|\u00a0|\\|n|%|+|*|~";

  private record Components(
      String text, long count, double share, boolean flag, char letter, List<?> list) {}

  private record NoComponents() {}

  private TextProbes() {}

  static void literal(ProbeProgram p, String row) {
    List<String> fields =
        Stream.of(row.split(" ", -1))
            .map(hex -> new String(HexFormat.of().parseHex(hex), UTF_8))
            .toList();
    String literal = fields.get(1);
    if (fields.getFirst().equals("format")) {
      for (int i = 0; i < 40; i++) {
        Object value =
            switch (literal.charAt(literal.length() - 1)) {
              case 'f' -> ValueProbes.real(p);
              case 's' -> p.text(20, PIECES);
              default ->
                  p.<Object>oneOf(ValueProbes.whole(p), p.below(200) - 99, (byte) p.below(256));
            };
        p.show(
            "formats",
            literal + " " + value,
            () -> String.format(Locale.ROOT, "%%%n" + literal, value));
      }
      return;
    }
    Pattern pattern = Pattern.compile(literal, Integer.parseInt(fields.getFirst()));
    for (String text : fields.subList(2, fields.size())) {
      Matcher matcher = pattern.matcher(new CountingText(text));
      // Only the JDK finds an empty match within a surrogate pair.
      Predicate<MatchResult> outsidePair = match -> !text.startsWith("\ude00", match.start());
      p.show(
          "patterns",
          pattern + " on " + text,
          () -> matcher.matches() ? groups(matcher) : "",
          () -> matcher.reset().results().filter(outsidePair).map(TextProbes::groups).toList(),
          () -> matcher.region(text.length() / 3, text.length()).lookingAt());
    }
  }

  private static List<String> groups(MatchResult match) {
    return IntStream.rangeClosed(0, match.groupCount()).mapToObj(match::group).toList();
  }

  /** Counts how often a pattern reads a character, and ends a match that would never end. */
  private static final class CountingText implements CharSequence {
    private static final int MAX_READS = 10_000_000;

    private final String text;
    private int reads;

    CountingText(String text) {
      this.text = text;
    }

    boolean isSearchedInLinearTimeBy(String regex) {
      return !Pattern.compile(regex).matcher(this).find() && reads < 30 * length();
    }

    @Override
    public char charAt(int index) {
      if (++reads > MAX_READS) {
        throw new IllegalStateException("the match does not end");
      }
      return text.charAt(index);
    }

    @Override
    public int length() {
      return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return text.substring(start, end);
    }

    @Override
    public String toString() {
      return text;
    }
  }

  static void fixed(ProbeProgram p) {
    for (String regex : new String[] {"(?<![\\p{L}'])\\d", "(?<=^x|[,;]|file://)\\w"}) {
      var text = new CountingText("some words ".repeat(200));
      p.show("look-behind", regex, () -> text.isSearchedInLinearTimeBy(regex));
    }
    for (String regex : new String[] {"(?:-|a*)*+", "(?:-|a*)++", "(?:-|a*){1,9}+"}) {
      Matcher matcher = Pattern.compile(regex).matcher(new CountingText("a-aab"));
      p.show("empty repetitions", regex, () -> matcher.lookingAt() ? matcher.group() : null);
    }
    for (int i = 0; i < 0x180; i++) {
      char c = (char) i;
      p.show(
          "characters",
          i,
          () -> List.of(Character.isLetter(c), Character.isDigit(c), Character.isLetterOrDigit(c)),
          () ->
              List.of(
                  Character.isWhitespace(c), Character.isISOControl(c), Character.isUpperCase(c)),
          () ->
              List.of(Character.toUpperCase(c), Character.toLowerCase(c), Character.digit(c, 36)));
    }
    var cause = new IOException("cause");

    p.show(
        "runtime",
        new NoComponents(),
        () ->
            List.of(
                new BindException("a"), new ConnectException("b"), new UnknownHostException("c")),
        () ->
            List.of(
                new TimeoutException(), new TimeoutException("d"), new CompletionException(cause)),
        () -> List.of(new UncheckedIOException(cause), new IllegalStateException(cause)),
        () -> after(() -> cause.addSuppressed(new EOFException()), cause),
        cause::getSuppressed,
        () -> ServiceLoader.load(Runnable.class).stream().map(ServiceLoader.Provider::get).toList(),
        () -> ServiceLoader.load(Runnable.class).findFirst(),
        () -> TextProbes.class.getClassLoader().loadClass("Absent"),
        () -> System.getenv().get("no such variable"),
        System::lineSeparator,
        Components.class::getSimpleName,
        () -> List.of(Optional.of(1), OptionalInt.of(1), OptionalLong.of(1)),
        () -> List.of(Optional.empty(), OptionalInt.empty(), OptionalLong.empty()),
        () -> MessageFormat.format("{0} isn''t {1}", "a", 1234),
        () -> "\1" + cause + "\2",
        () -> RoundingMode.valueOf("up"),
        () -> EnumSet.complementOf(EnumSet.of(RoundingMode.UP)));
  }

  static void run(ProbeProgram p) {
    String text = p.text(6, PIECES);
    String part = p.text(1, PIECES);
    int n = p.below(7) - 2;
    p.show(
        "strings",
        List.of(text, part, n),
        text::strip,
        text::stripLeading,
        text::stripTrailing,
        text::trim,
        text::isBlank,
        text::hashCode,
        text::translateEscapes,
        () -> text.lines().toArray(),
        () -> text.indent(n),
        () -> text.transform(String::length),
        () -> text.toUpperCase(Locale.ROOT) + text.toLowerCase(Locale.ROOT),
        () -> List.of(text.compareTo(part), text.equalsIgnoreCase(part), text.contains(part)),
        () -> text.indexOf(part + "b", n),
        () -> text.lastIndexOf(part, n),
        () -> List.of(text.indexOf('a', n), text.lastIndexOf('a', n), text.lastIndexOf(part)),
        () -> text.startsWith(part, n),
        () -> text.regionMatches(true, n, part, 0, 1),
        () -> text.replace(part, "$"),
        () -> text.substring(n),
        () -> text.charAt(n),
        () -> text.repeat(n),
        () -> text.codePoints().mapToObj(Character::toString).toList(),
        () -> text.codePointCount(0, text.length()),
        () -> text.offsetByCodePoints(0, n),
        () -> new StringBuilder("id" + n).reverse().repeat('x', 2),
        () -> new StringBuilder(text).indexOf(part),
        () -> new StringBuilder(text).replace(0, n + 2, part).insert(0, n),
        () -> String.join(part, "", text, ""),
        () -> new StringJoiner(part).add("").add(text).length(),
        () -> new StringJoiner(",", "[", "]").setEmptyValue(part).toString());

    Pattern pattern =
        Pattern.compile(
            p.oneOf(",", "\\s*", "(?=a)", "\\R", "[^\\h]", "(?<x>a)(b)?", Pattern.quote("\\")));
    String template = p.text(2, "$0|$1|$2|${x}|\\$|0|$");
    Matcher matcher = pattern.matcher(text);
    var built = new StringBuilder();
    p.show(
        "replacements",
        List.of(pattern, text, template, n),
        () -> pattern.split(text, n),
        () -> text.replaceFirst(pattern.pattern(), template),
        () ->
            matcher.find()
                ? matcher.appendReplacement(built, "x").appendTail(built)
                : matcher.find(),
        () -> matcher.replaceAll(_ -> template),
        () -> List.of(pattern.asPredicate().test(text), pattern.asMatchPredicate().test(text)));

    var value =
        new Components(p.oneOf(text, null), ValueProbes.whole(p), n / 3.0, n > 0, 'c', List.of(n));
    Object any = p.oneOf(value, text, n, null, RoundingMode.UP, new NoComponents());
    p.show(
        "records",
        value,
        value::hashCode,
        () ->
            value.equals(
                new Components(text, value.count, Math.abs(value.share), true, 'c', List.of(n))),
        () ->
            switch (any) {
              case null -> "null";
              case String string when string.length() > 2 -> "long";
              case CharSequence other -> other;
              case RoundingMode.UP -> "up";
              case NoComponents() -> "empty";
              default -> "other";
            });
    encodings(p, text + p.oneOf("", "", "x\ud83d", "x\ude00x"));
    bytes(p, p.bytes(140), p.below(20));
  }

  @SuppressWarnings("AddressSelection") // A literal has one address, and needs no lookup.
  private static void encodings(ProbeProgram p, String text) {
    byte[] utf8 =
        HexFormat.of().parseHex(p.text(5, "41|80|bf|c0|c3|a9|e0|e2|82|ed|a0|f0|9f|f4|ff|efbbbf"));
    p.show(
        "charsets",
        text,
        () -> text.getBytes(UTF_8),
        () -> text.getBytes(ISO_8859_1),
        () -> text.getBytes(US_ASCII));
    p.show(
        "charsets",
        utf8,
        () -> new String(utf8, UTF_8),
        () -> UTF_8.decode(ByteBuffer.wrap(utf8)),
        () -> new String(utf8, ISO_8859_1),
        () -> new String(utf8, US_ASCII));
    p.show(
        "files",
        HexFormat.of().formatHex(utf8) + " " + text,
        () -> FileText.of(utf8),
        () -> FileText.of(("\ufeff" + text.repeat(500)).getBytes(UTF_8)).hashCode(),
        () -> FileText.of(HexFormat.of().parseHex("fffe4100" + p.text(4, "4100|e900|3dd800de"))),
        () -> FileText.of(HexFormat.of().parseHex("feff" + p.text(4, "0041|00e9|d83dde00|dc00"))));
    String query = p.text(4, "%|%2F|%c3|%A9|+|a|é|z|?|/");
    p.show(
        "URLs",
        text + " " + query,
        () -> URLEncoder.encode(text + "x", UTF_8),
        () -> URLDecoder.decode(query, UTF_8),
        () -> new URI("/a" + query).getRawQuery());
    String address =
        "["
            + p.oneOf("::", "1:", "::ffff:", "1:2:3:4:5:6:")
            + p.text(3, ":|::|0|aB|f:|1.2.3.4|1:2")
            + "]";
    p.show(
        "addresses",
        address,
        () -> InetAddress.getByName(address).getAddress(),
        () -> InetAddress.getByName("127.0.0." + p.below(256)).getAddress());
    String digits = p.text(5, "QQ|b|0a|=|==|+|_|\n|é");
    p.show(
        "Base64",
        digits,
        () -> Base64.getDecoder().decode(digits),
        () -> Base64.getUrlDecoder().decode(digits.getBytes(UTF_8)),
        () -> Base64.getMimeDecoder().decode(digits),
        () -> HexFormat.of().parseHex(digits),
        () -> Base64.getUrlEncoder().encodeToString(utf8),
        () -> Base64.getMimeEncoder(5, new byte[] {'\n'}).withoutPadding().encodeToString(utf8),
        () -> UTF_8.decode(Base64.getEncoder().encode(ByteBuffer.wrap(utf8))),
        () ->
            Base64.getDecoder()
                .wrap(new ByteArrayInputStream("QUI=".getBytes(UTF_8)))
                .readAllBytes());
  }

  private static void bytes(ProbeProgram p, byte[] bytes, int n) {
    int half = bytes.length / 2;
    p.show(
        "digests",
        HexFormat.of().formatHex(bytes, half, bytes.length),
        () -> {
          var sha = MessageDigest.getInstance("SHA-256");
          sha.update((byte) n);
          sha.reset();
          sha.update(bytes, half, half);
          sha.update(sha.digest());
          return sha.digest(bytes);
        },
        () -> {
          var mac = Mac.getInstance("HmacSHA256");
          mac.init(new SecretKeySpec(bytes, "HmacSHA256"));
          mac.update(mac.doFinal(bytes));
          return mac.doFinal(bytes);
        },
        () -> {
          var crc = new CRC32C();
          crc.update(bytes);
          crc.reset();
          crc.update(bytes, half, half);
          crc.update(ByteBuffer.wrap(bytes));
          return HexFormat.of().toHexDigits(crc.getValue());
        });
    var array = new ByteArrayInputStream(bytes);
    InputStream in = p.oneOf(array, new BufferedInputStream(array));
    var buffer = ByteBuffer.wrap(bytes.clone());
    p.show(
        "bytes",
        bytes.length + " " + n,
        () -> in.readNBytes(n),
        () -> in.readNBytes(new byte[n], 0, n),
        () -> {
          in.skipNBytes(n);
          return in.read(new byte[n]);
        },
        in::readAllBytes,
        in::read,
        buffer::getLong,
        buffer::getChar,
        () -> buffer.slice(n, 9).putLong(-n).flip().getInt(4),
        () -> buffer.duplicate().get(new byte[n]).remaining(),
        () -> buffer.equals(ByteBuffer.wrap(bytes).position(buffer.position())),
        () -> Arrays.mismatch(bytes, Arrays.copyOf(bytes, n)),
        () -> Arrays.copyOfRange(bytes, half, half + n),
        () -> Arrays.hashCode(bytes));
    if (n == 0) {
      var packed = new ByteArrayOutputStream();
      p.show(
          "gzip",
          "",
          () -> {
            try (var out = new GZIPOutputStream(packed)) {
              out.write(p.bytes(p.oneOf(0, 3000)));
              out.write(new byte[half * 200]);
            }
            packed.writeBytes(new byte[0]);
            return packed.toByteArray();
          },
          () -> unpack(packed.toByteArray()),
          () -> unpack(Arrays.copyOf(packed.toByteArray(), half)),
          () -> unpack(bytes));
    }
  }

  private static Object unpack(byte[] bytes) {
    try (var in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
      return Arrays.hashCode(in.readAllBytes());
    } catch (IOException damaged) {
      return "damaged";
    }
  }
}
