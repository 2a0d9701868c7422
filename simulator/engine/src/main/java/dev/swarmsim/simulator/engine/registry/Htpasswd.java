package dev.swarmsim.simulator.engine.registry;

import at.favre.lib.crypto.bcrypt.BCrypt;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.engine.RegistryAddress;
import dev.swarmsim.simulator.engine.RegistryLogin;
import dev.swarmsim.simulator.engine.image.Image;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Checks logins against a password file. Like the real registry, it accepts only bcrypt hashes. */
public final class Htpasswd {
  /** A cost above 12 would block the simulation for seconds. */
  private static final Pattern HASH =
      Pattern.compile("\\$2[aby]\\$(0[4-9]|1[0-2])\\$[./A-Za-z0-9]{53}");

  private static final int DEFAULT_COST = 5;
  private static final int MAX_PASSWORD_BYTES = 71;
  private static final int SALT_BYTES = 16;

  /** Hashes with their verified passwords, since a push authenticates dozens of requests. */
  private final Set<String> verified = new TreeSet<>();

  /**
   * Returns the line that {@code htpasswd -Bbn} prints, with a salt that is derived from {@code
   * seed}.
   */
  public static String line(String user, String password, String seed) {
    byte[] salt =
        Arrays.copyOf(HexFormat.of().parseHex(Image.hex(FileContent.digest(seed))), SALT_BYTES);
    return user
        + ":"
        + new String(
            BCrypt.with(BCrypt.Version.VERSION_2Y).hash(DEFAULT_COST, salt, bytes(password)),
            StandardCharsets.UTF_8);
  }

  private static byte[] bytes(String password) {
    byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
    return Arrays.copyOf(bytes, Math.min(bytes.length, MAX_PASSWORD_BYTES));
  }

  /** Returns whether an {@code Authorization} header matches a line of the file. */
  boolean accepts(String file, String authorization) {
    var login =
        RegistryLogin.ofBasic(
            new RegistryAddress("localhost"), authorization.replaceFirst("(?i)^basic ", ""));
    String prefix = login.username() + ":";
    return file.lines()
        .map(String::strip)
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .reduce((_, later) -> later)
        .filter(HASH.asMatchPredicate())
        .filter(hash -> matches(hash, login.password()))
        .isPresent();
  }

  private boolean matches(String hash, String password) {
    if (!verified.contains(hash + password)
        && BCrypt.verifyer()
            .verify(bytes(password), hash.getBytes(StandardCharsets.UTF_8))
            .verified) {
      verified.add(hash + password);
    }
    return verified.contains(hash + password);
  }
}
