package dev.swarmsim.simulator.engine.registry;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.json.ImageManifest;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Blobs, repositories and tags as files, in the layout of distribution's file system driver. */
public final class RegistryStorage {
  private static final String MANIFESTS = "/_manifests/";
  private static final String CURRENT = "/current/link";

  private final SortedMap<String, String> files;
  private final String root;

  /** Creates a view of a directory in a file tree, which it changes in place. */
  public RegistryStorage(SortedMap<String, String> files, String directory) {
    this.files = files;
    this.root = FileTrees.resolve(directory, "docker/registry/v2");
  }

  /** The ways in which a repository refers to a blob. */
  enum LinkKind {
    LAYER("/_layers/sha256/"),
    MANIFEST(MANIFESTS + "revisions/sha256/");

    private final String directory;

    LinkKind(String directory) {
      this.directory = directory;
    }
  }

  private String repository(String name) {
    return root + "/repositories/" + name;
  }

  private String link(String name, LinkKind kind, String digest) {
    return repository(name) + kind.directory + Image.hex(digest) + "/link";
  }

  private String data(String digest) {
    return root
        + "/blobs/sha256/"
        + Image.hex(digest).substring(0, 2)
        + "/"
        + Image.hex(digest)
        + "/data";
  }

  private String tagDirectory(String name) {
    return repository(name) + MANIFESTS + "tags/";
  }

  private String uploadPath(String name, String id) {
    return repository(name) + "/_uploads/" + id + "/data";
  }

  Optional<String> get(String name, LinkKind kind, String digest) {
    return ImageManifest.isDigest(digest) && files.containsKey(link(name, kind, digest))
        ? Optional.ofNullable(files.get(data(digest)))
        : Optional.empty();
  }

  void put(String name, LinkKind kind, String digest, String content) {
    files.put(data(digest), content);
    files.put(link(name, kind, digest), digest);
  }

  /**
   * Removes a link and the tags that point to it. The data stays, as it does until garbage
   * collection.
   */
  void unlink(String name, LinkKind kind, String digest) {
    files.remove(link(name, kind, digest));
    FileTrees.below(files, tagDirectory(name)).values().removeIf(digest::equals);
  }

  void tag(String name, String tag, String digest) {
    files.put(tagDirectory(name) + tag + CURRENT, digest);
  }

  /** Returns the digest for a tag or digest; an empty string for an unknown tag. */
  String resolve(String name, String reference) {
    return ImageManifest.isDigest(reference)
        ? reference
        : files.getOrDefault(tagDirectory(name) + reference + CURRENT, "");
  }

  List<String> tags(String name) {
    return names(tagDirectory(name), CURRENT);
  }

  List<String> repositories() {
    return names(repository(""), "/_layers/");
  }

  /** Returns the sorted parts of paths between a directory and a later infix. */
  private List<String> names(String directory, String infix) {
    return FileTrees.below(files, directory).keySet().stream()
        .map(path -> path.substring(directory.length()))
        .filter(path -> path.contains(infix))
        .map(path -> path.substring(0, path.indexOf(infix)))
        .distinct()
        .sorted()
        .toList();
  }

  /** Starts an upload and returns its id, which is derived from the state of the storage. */
  String beginUpload(String name) {
    String id = name + files.size();
    do {
      id =
          Image.hex(FileContent.digest(id))
              .replaceFirst("(.{8})(.{4})(.{4})(.{4})(.{12}).*", "$1-$2-$3-$4-$5");
    } while (upload(name, id).isPresent());
    putUpload(name, id, "");
    return id;
  }

  Optional<String> upload(String name, String id) {
    return Optional.ofNullable(files.get(uploadPath(name, id)));
  }

  void putUpload(String name, String id, String content) {
    files.put(uploadPath(name, id), content);
  }

  void endUpload(String name, String id) {
    files.remove(uploadPath(name, id));
  }
}
