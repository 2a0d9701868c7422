package dev.swarmsim.simulator.container.settings;

import dev.swarmsim.simulator.container.tool.NetworkTools;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.catalog.CatalogEntry;
import dev.swarmsim.simulator.engine.image.Image;
import java.util.regex.Pattern;

/** The shells and package managers that an image lacks, by the system on which it is based. */
public final class ForeignPrograms {
  /** Variants on Alpine that install no bash. Others, such as that of postgres, do. */
  private static final Pattern WITHOUT_BASH =
      Pattern.compile("(golang|httpd|nginx|node|python|redis):.*alpine.*");

  /** Images that have one program, and no shell or utility. */
  private static final Pattern BARE =
      Pattern.compile(
          "(hello-world|(traefik|containous)/whoami|portainer/portainer-ce|registry.k8s.io/pause|gcr.io/distroless/[^:]*)"
              + ":(?!.*(alpine|debug)).*");

  private ForeignPrograms() {}

  /** Returns whether an image is known to lack a shell or a package manager. */
  public static boolean lacks(Image image, String program) {
    String origin = image.origin().orElse("");
    boolean alpine = origin.matches("alpine:.*|[^:]*:.*alpine.*");
    return switch (program.replaceFirst("^(/usr)?/s?bin/", "")) {
      case "bash" -> image.isPublic() && WITHOUT_BASH.matcher(origin).matches();
      case "ash", "apk" -> !alpine && extendsDebian(image);
      case "apt", "apt-get" -> alpine;
      case "dnf", "yum" -> alpine || extendsDebian(image);
      default -> false;
    };
  }

  /** Returns whether an image is known to be Debian or Ubuntu, or to be based on one of them. */
  public static boolean extendsDebian(Image image) {
    return image
        .origin()
        .map(ImageName::of)
        .flatMap(
            name -> CatalogEntry.of(name).map(entry -> name.repository() + entry.variant().base()))
        .filter(names -> names.matches(".*(debian|ubuntu).*"))
        .isPresent();
  }

  /**
   * Returns whether a program is a shell or a utility that a bare image lacks. The simulated
   * network tools are exempt.
   */
  static boolean isMissingInBareImage(Image image, String program) {
    String name = program.replaceFirst("^(/usr)?/bin/", "");
    return isBare(image)
        && (name.equals("bash") || !BusyBoxPrograms.lack(name))
        && !NetworkTools.has(name);
  }

  /** Returns whether an image has only its own program, which therefore gets all arguments. */
  public static boolean isBare(Image image) {
    return image.isPublic() && BARE.matcher(image.origin().orElse("")).matches();
  }
}
