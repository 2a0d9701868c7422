package dev.swarmsim.simulator.container.files;

import dev.swarmsim.simulator.base.archive.FileTrees;

/** Operations on simulated paths, independent of the real operating system. */
public final class UnixPaths {
  private UnixPaths() {}

  /** Returns the absolute path without {@code .}, {@code ..}, and repeated or trailing slashes. */
  public static String resolve(String directory, String path) {
    return FileTrees.resolve(directory, path);
  }

  /** Returns the path with a trailing slash. */
  public static String asDirectory(String path) {
    return FileTrees.asDirectory(path);
  }

  /** Returns whether a path is {@code root} or below it. */
  public static boolean isIn(String path, String root) {
    return path.startsWith(root)
        && (path.length() == root.length()
            || root.endsWith("/")
            || path.charAt(root.length()) == '/');
  }

  /** Moves a path that is in {@code from} to the same place in {@code to}. */
  static String rebase(String path, String from, String to) {
    return path.equals(from) ? to : asDirectory(to) + path.substring(asDirectory(from).length());
  }
}
