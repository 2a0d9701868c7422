package dev.swarmsim.simulator.docker.stackfile;

import java.util.ArrayDeque;

/** Paths of the simulated hosts, which are Linux. */
final class Paths {
  /** Home and working directory of the simulated user. */
  static final String HOME = "/root";

  private Paths() {}

  /** Resolves a path against a directory, unless it is absolute. */
  static String resolve(String directory, String path) {
    return path.startsWith("/") ? path : join(directory, path);
  }

  /** Resolves a path against a directory, removing {@code .} and {@code ..}. */
  static String join(String directory, String path) {
    String whole = directory.isEmpty() ? path : directory + "/" + path;
    var names = new ArrayDeque<String>();
    for (String name : whole.split("/", -1)) {
      if (name.equals("..") && !names.isEmpty() && !names.peekLast().equals("..")) {
        names.removeLast();
      } else if (!name.isEmpty() && !name.equals(".")) {
        names.addLast(name);
      }
    }
    String joined = String.join("/", names);
    return whole.startsWith("/") ? "/" + joined : joined;
  }

  /** Returns a file's directory; empty for the current one. */
  static String directory(String file) {
    int slash = file.lastIndexOf('/');
    return slash <= 0 ? "" : file.substring(0, slash);
  }
}
