package dev.swarmsim.simulator.advice.data;

/**
 * What is behind a directory of a container.
 *
 * @param label its name in reports, such as "the volume shop_db"
 * @param id equal for storage with the same files, on the nodes that its type reaches
 * @param path the directory within it, with a leading slash; empty for its root
 * @param name by which a node finds it again, whatever its new options; empty if it has none
 */
public record MountBacking(Type type, String label, String id, String path, String name) {
  /** Who else can see the files. */
  public enum Type {
    /** No mount: the container's own files, or a volume that its image declares. */
    UNMOUNTED,
    /** A volume without a name, which Docker creates for each container. */
    ANONYMOUS,
    /** Declared to be temporary. It outlasts its container only if it has an id. */
    SCRATCH,
    /** Each node has its own. */
    LOCAL,
    /** A path of the node, which may be a network file system. */
    HOST,
    /** A volume that stands for a path or device of the node, which an import hides. */
    DEVICE,
    /** The same on all nodes. */
    SHARED
  }

  static final MountBacking UNMOUNTED = temporary(Type.UNMOUNTED, "no mounted volume");

  /** Creates the root of storage without a name. */
  public MountBacking(Type type, String label, String id) {
    this(type, label, id, "", "");
  }

  /** Returns a named volume of Docker. */
  public static MountBacking ofVolume(Type type, String name, String id) {
    return new MountBacking(type, "the volume " + name, id, "", name);
  }

  /** Returns storage that ends with its container. */
  public static MountBacking temporary(Type type, String label) {
    return new MountBacking(type, label, "");
  }

  /** Returns a path of the node. */
  public static MountBacking ofHost(String path) {
    return new MountBacking(Type.HOST, "the host path " + path, "/").below(path);
  }

  /** Returns a subdirectory. */
  public MountBacking below(String inner) {
    return new MountBacking(type, label, id, MountedPaths.normal(path + "/" + inner), name);
  }

  /** Returns whether it outlasts its task or pod. */
  public boolean lasts() {
    return type == Type.LOCAL || type == Type.DEVICE || type == Type.HOST || type == Type.SHARED;
  }

  /** Returns whether other storage has the same files, on the same node or on another. */
  boolean hasFilesOf(MountBacking other, boolean sameNode) {
    boolean sameId = !id.isEmpty() && id.equals(other.id);
    boolean existing = sameNode && !name.isEmpty() && name.equals(other.name);
    return path.equals(other.path) && (existing || (sameId && (sameNode || type == Type.SHARED)));
  }
}
