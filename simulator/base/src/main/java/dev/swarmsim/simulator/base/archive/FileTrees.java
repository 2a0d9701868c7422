package dev.swarmsim.simulator.base.archive;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Operations on file trees: {@link FileContent} by absolute path. A directory exists if it contains
 * something or has an entry of its own, whose path ends with a slash.
 */
public final class FileTrees {
  private FileTrees() {}

  /** Returns the absolute path without {@code .}, {@code ..}, and repeated or trailing slashes. */
  public static String resolve(String directory, String path) {
    if (path.startsWith("/")
        && !path.endsWith("/")
        && !path.contains("/.")
        && !path.contains("//")) {
      return path;
    }
    var names = new ArrayDeque<String>();
    for (String name : (path.startsWith("/") ? path : directory + "/" + path).split("/", -1)) {
      if (name.equals("..")) {
        names.pollLast();
      } else if (!name.isEmpty() && !name.equals(".")) {
        names.addLast(name);
      }
    }
    return "/" + String.join("/", names);
  }

  /** Returns the path with a trailing slash. */
  public static String asDirectory(String path) {
    return path.endsWith("/") ? path : path + "/";
  }

  /** Returns the last element of a resolved path. */
  public static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  public static String parent(String path) {
    return resolve(path, "..");
  }

  /** Returns a view of a directory's own entry and everything below it. */
  public static SortedMap<String, String> below(SortedMap<String, String> files, String directory) {
    String prefix = asDirectory(directory);
    return files.subMap(prefix, prefix + Character.MAX_VALUE);
  }

  public static boolean isDirectory(SortedMap<String, String> files, String path) {
    return path.equals("/") || !below(files, path).isEmpty();
  }

  /** Returns the file or directory at {@code from}, moved to {@code to}; empty if there is none. */
  public static SortedMap<String, String> moved(
      SortedMap<String, String> files, String from, String to) {
    var moved = new TreeMap<String, String>();
    if (files.containsKey(from)) {
      moved.put(to, files.get(from));
    }
    int prefix = asDirectory(from).length();
    below(files, from)
        .forEach((path, content) -> moved.put(asDirectory(to) + path.substring(prefix), content));
    moved.remove("/");
    return moved;
  }

  public static long sizeBytes(Map<String, String> files) {
    return files.values().stream().mapToLong(FileContent::sizeBytes).sum();
  }

  /** Returns a digest of all paths and contents. */
  public static String digest(SortedMap<String, String> files) {
    var listing = new StringBuilder();
    files.forEach(
        (path, content) -> listing.append(path).append('\0').append(FileContent.digest(content)));
    return FileContent.digest(listing.toString());
  }
}
