package dev.swarmsim.simulator.engine.image;

import dev.swarmsim.simulator.base.archive.FileTrees;
import java.util.SortedMap;
import java.util.regex.Pattern;

/**
 * The directories that images are assumed to have, since the files of public images are unknown.
 */
public final class BaseDirectories {
  private static final Pattern STANDARD =
      Pattern.compile(
          "/(bin|etc|home|lib|media|mnt|opt|root|run|sbin|srv|tmp|usr(/local)?(/(bin|etc|lib|sbin|share|src))?|var(/(lib|log|run|tmp))?)");

  /** Where the documentation of well-known images tells users to put files. */
  private static final Pattern DOCUMENTED =
      Pattern.compile(
          "/(docker-entrypoint(-initdb)?\\.d|etc/nginx(/conf\\.d)?|usr/share/nginx(/html)?|usr/local/apache2/(conf|htdocs)|usr/local/tomcat/webapps|var/www(/html)?)");

  private BaseDirectories() {}

  /** Returns whether a resolved path is a directory in a file system that is based on an image. */
  public static boolean isDirectory(Image image, SortedMap<String, String> files, String path) {
    return FileTrees.isDirectory(files, path)
        || path.equals(image.config().process().getDir())
        || (image.origin().isPresent()
            && !files.containsKey(path)
            && (STANDARD.matcher(path).matches() || DOCUMENTED.matcher(path).matches()));
  }
}
