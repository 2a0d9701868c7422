package dev.swarmsim.simulator.container.settings;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.container.files.HostFiles;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.json.BindSpec;
import dev.swarmsim.simulator.engine.json.ContainerJson;
import dev.swarmsim.simulator.engine.json.MountJson;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Checks of mounts (moby, {@code volume/mounts} and {@code daemon/volumes.go}). */
final class MountChecks {
  private static final String DAEMON_ROOT = "/var/lib/docker";

  private static final String TMPFS_FLAG =
      "defaults|ro|rw|(no)?(suid|dev|exec|mand|(dir|strict)?atime|relatime)|a?sync"
          + "|dirsync|remount|r?(bind|unbindable|private|shared|slave)";

  /** The values that the kernel accepts, by option. */
  private static final Map<String, String> TMPFS_VALUES =
      Map.of(
          "size", "[0-9]+[kKmMgGtTpPeE]?%?",
          "nr_inodes", "[0-9]+[kKmMgGtTpPeE]?",
          "nr_blocks", "[0-9]+[kKmMgGtTpPeE]?",
          "mode", "[0-7]+",
          "uid", "[0-9]{1,10}",
          "gid", "[0-9]{1,10}",
          "mpol", ".+");

  /** The files in {@code /proc} that runc lets a mount cover. */
  private static final String COVERABLE =
      "/proc/(cpuinfo|diskstats|meminfo|stat|swaps|uptime|loadavg|slabinfo|net/dev"
          + "|sys/kernel/ns_last_pid)";

  private MountChecks() {}

  /** The agent's own checks, which precede dockerd's. */
  static void ofTask(ContainerSpec spec) {
    for (Mount mount : spec.getMountsList()) {
      String source = mount.getSource();
      Mount.Type type = mount.getType();
      if (!mount.getTarget().startsWith("/") && type != Mount.Type.NPIPE) {
        throw Errors.invalid(
            "invalid mount target, must be an absolute path: %s", mount.getTarget());
      } else if (type == Mount.Type.BIND && !source.startsWith("/")) {
        throw Errors.invalid("invalid bind mount source, must be an absolute path: %s", source);
      } else if (type == Mount.Type.VOLUME && source.startsWith("/")) {
        throw Errors.invalid(
            "invalid volume mount source, must not be an absolute path: %s", source);
      } else if (type == Mount.Type.TMPFS && !source.isEmpty()) {
        throw Errors.invalid("invalid tmpfs source, source must be empty");
      } else if (type == Mount.Type.NPIPE && source.isEmpty()) {
        throw Errors.invalid("invalid npipe source, source must not be empty");
      }
    }
  }

  /** Checks each element of {@code Mounts}. Only a task can have a cluster volume. */
  static void mounts(JsonView host, Predicate<String> exists, boolean standalone) {
    for (JsonView mount : host.objects("Mounts")) {
      if (standalone || !mount.text("Type").equals("cluster")) {
        mount(mount, exists);
      }
    }
  }

  private static void mount(JsonView mount, Predicate<String> exists) {
    String source = mount.text("Source");
    GoValues.wrapping(
        "invalid mount config for type \"" + mount.text("Type") + "\"",
        () -> {
          require(mount, "Target");
          target(mount.text("Target"));
          switch (mount.text("Type")) {
            case "bind" -> bind(mount, exists);
            case "volume" -> {
              forbid(mount, "BindOptions");
              if (source.isEmpty() && mount.flag("ReadOnly")) {
                throw Errors.invalid("must not set ReadOnly mode when using anonymous volumes");
              }
            }
            case "tmpfs" -> {
              forbid(mount, "BindOptions");
              forbid(mount, "Source");
            }
            default -> throw Errors.invalid("mount type unknown");
          }
        });
  }

  private static void bind(JsonView mount, Predicate<String> exists) {
    require(mount, "Source");
    String propagation = mount.object("BindOptions").text("Propagation");
    if (!propagation.isEmpty() && !BindSpec.PROPAGATION.matcher(propagation).matches()) {
      throw Errors.invalid("invalid propagation mode: %s", propagation);
    }
    forbid(mount, "VolumeOptions");
    String source = mount.text("Source");
    absolute(source);
    if (!mount.object("BindOptions").flag("CreateMountpoint") && !exists.test(source)) {
      throw Errors.invalid("bind source path does not exist: %s", source);
    }
  }

  private static void require(JsonView mount, String field) {
    if (mount.text(field).isEmpty()) {
      throw Errors.invalid("field %s must not be empty", field);
    }
  }

  private static void forbid(JsonView mount, String field) {
    if (mount.has(field)) {
      throw Errors.invalid("field %s must not be specified", field);
    }
  }

  private static void target(String path) {
    if (path.startsWith("/") && clean(path).equals("/")) {
      throw Errors.invalid("invalid specification: destination can't be '/'");
    }
    absolute(path);
  }

  private static void absolute(String path) {
    if (!path.startsWith("/")) {
      throw Errors.invalid("invalid mount path: '%s' mount path must be absolute", path);
    }
  }

  private static String clean(String path) {
    return FileTrees.resolve("/", path);
  }

  static void tmpfsTargets(JsonView host) {
    for (String path : host.map("Tmpfs").keySet()) {
      target(path);
    }
  }

  /** Checks {@code Binds}, and that no two mounts have the same target. */
  static void mountPoints(JsonView host) {
    Set<String> targets = new TreeSet<>();
    for (String text : host.texts("Binds")) {
      JsonView mount = parsed(text);
      daemonRoot(mount);
      String target = clean(mount.text("Target"));
      if (!targets.add(target) || host.map("Tmpfs").containsKey(target)) {
        throw Errors.invalid("Duplicate mount point: %s", target);
      }
    }
    for (JsonView mount : host.objects("Mounts")) {
      daemonRoot(mount);
      if (!targets.add(clean(mount.text("Target")))) {
        throw Errors.invalid("Duplicate mount point: %s", mount.text("Target"));
      }
    }
  }

  private static JsonView parsed(String text) {
    String invalid = "invalid volume specification: '" + text + "'";
    String[] parts = text.split(":", -1);
    if (parts.length > 3
        || parts[0].isEmpty()
        || (parts.length == 2 && BindSpec.isValidMode(parts[1]))) {
      throw Errors.unclassified("%s", invalid);
    }
    BindSpec bind = BindSpec.of(text);
    if (!BindSpec.isValidMode(bind.mode())) {
      throw Errors.unclassified("invalid mode: %s", bind.mode());
    }
    var mount = new JsonView(MountJson.of(bind.mount("")));
    try {
      mount(mount, _ -> true);
    } catch (EngineException error) {
      throw Errors.unclassified("%s: %s", invalid, error.getMessage());
    }
    return mount;
  }

  private static void daemonRoot(JsonView mount) {
    String source = mount.text("Source");
    String propagation = mount.object("BindOptions").text("Propagation");
    if (mount.text("Type").equals("bind")
        && (source.startsWith(DAEMON_ROOT) || DAEMON_ROOT.startsWith(source))
        && !propagation.matches("|rslave|rshared")) {
      throw Errors.invalid(
          "invalid mount config: must use either propagation mode \"rslave\" or \"rshared\" when"
              + " mount source is within the daemon root, daemon root: \"%s\", bind mount source:"
              + " \"%s\", propagation: \"%s\"",
          DAEMON_ROOT, source, propagation);
    }
  }

  /** Checks the names of the options in {@code Tmpfs}. */
  static void tmpfsOptions(JsonView host) {
    for (String options : host.map("Tmpfs").values()) {
      for (String option : options(options).reversed()) {
        String[] parts = option.split("=", 2);
        if (parts.length == 1 ? !option.matches(TMPFS_FLAG) : !TMPFS_VALUES.containsKey(parts[0])) {
          throw Errors.unclassified("invalid tmpfs option [\"%s\"]", String.join("\" \"", parts));
        }
      }
    }
  }

  private static List<String> options(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(",", -1));
  }

  /** What fails when runc mounts. */
  static void mounting(JsonView host, Container container) {
    for (Map.Entry<String, String> tmpfs : host.map("Tmpfs").entrySet()) {
      tmpfsValues(tmpfs.getKey(), options(tmpfs.getValue()), container);
    }
    for (Mount mount : container.task().getSpec().getContainer().getMountsList()) {
      String target = clean(mount.getTarget());
      if (mount.getType() == Mount.Type.TMPFS) {
        List<String> options = List.of("size=" + mount.getTmpfs().getSizeBytes());
        tmpfsValues(target, options, container);
      } else if (target.matches("/proc(/.*)?") && !target.matches(COVERABLE)) {
        boolean whole = target.equals("/proc");
        if (!whole || !clean(mount.getSource()).equals("/proc")) {
          throw Errors.ofInit(
              "error mounting \"%s\" to rootfs at \"%s\": \"%s\" cannot be mounted because it is"
                  + " %s",
              mount.getType() == Mount.Type.BIND
                  ? mount.getSource()
                  : HostFiles.volumePath(mount.getSource()),
              target,
              ContainerJson.rootPath(container) + target,
              whole ? "not of type proc" : "inside /proc");
        }
      }
    }
  }

  private static void tmpfsValues(String target, List<String> options, Container container) {
    if (target.startsWith("/proc/")) {
      throw Errors.ofInit(
          "error mounting \"tmpfs\" to rootfs at \"%s\": mkdir %s: no such file or directory",
          target, ContainerJson.rootPath(container) + target);
    }
    List<String> data = options.stream().filter(option -> option.contains("=")).toList();
    for (String option : data) {
      String[] parts = option.split("=", 2);
      if (!parts[1].matches(TMPFS_VALUES.get(parts[0]))) {
        // The flags are nosuid, nodev and noexec, unless options clear them.
        int flags =
            (options.contains("ro") ? 1 : 0)
                | (options.contains("suid") ? 0 : 2)
                | (options.contains("dev") ? 0 : 4)
                | (options.contains("exec") ? 0 : 8);
        throw Errors.ofInit(
            "error mounting \"tmpfs\" to rootfs at \"%s\": mount tmpfs:%1$s (via /proc/self/fd/6),"
                + " flags: 0x%x, data: %s: invalid argument",
            target, flags, String.join(",", data));
      }
    }
  }
}
