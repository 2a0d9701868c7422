package dev.swarmsim.simulator.advice.data;

import dev.swarmsim.simulator.advice.assumption.AssumptionForm;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.engine.imported.PublicParts;
import java.util.regex.Pattern;

/**
 * Decides what a directory is used for: by the user's assumptions, else by its image, its path and
 * its volume's name.
 */
public record DataRoles(UserAssumptions assumptions) {
  private static final Pattern DATABASE =
      Pattern.compile(
          "/(var/lib|bitnami)/(postgresql|pgsql|mysql|mariadb|mongo(db)?|cassandra|clickhouse|etcd|influxdb\\d?|kafka|zookeeper|rabbitmq|elasticsearch)(/\\d+)?(/(data|mnesia|docker))?"
              + "|/data/db|/var/opt/mssql(/(data|log))?|/opt/couchdb/data|/usr/share/(elastic|open)search/data|.*/(pgdata|pg_wal|cockroach-data|kafka-logs)");
  private static final Pattern STATE = Pattern.compile("/var/lib/.*|.*/(db|database|sqlite)");
  private static final Pattern FILES =
      Pattern.compile("(.*[/_-])?(uploads?|attachments)|/var/jenkins_home|/var/lib/registry");
  private static final Pattern DISPOSABLE =
      Pattern.compile(
          "(?i)/(run|var/run|dev/shm|proc|sys)(/.*)?|.*/(tmp|temp|scratch|logs?|sockets?|node_modules|([^/]*[._-])?caches?)(/.*)?|.*\\.(sock|socket|pid|log)");

  /** Only the end of a name counts, since its start may be the name of a stack. */
  private static final Pattern DISPOSABLE_NAME =
      Pattern.compile(
          "(?i)(.*[/._-])?(cache(-data)?|tmp|temp|scratch|sock(ets?)?)(-(dir|volume))?");

  /** Parts of a node's system, and configuration. They are often mounted without "read-only". */
  private static final Pattern OF_NODE =
      Pattern.compile(
          "|/(run|var/run|dev|proc|sys|etc|lib|boot|usr/(local/)?s?bin|opt/cni|var/log|docker-entrypoint[^/]*|var/lib/(docker|containerd|kubelet|cni))(/(?!letsencrypt|volumes/).*)?|.*\\.(ya?ml|toml|conf|cnf|cfg|ini|sh|sock)");

  /** Returns whether a workload writes to a mount, and may need its files again. */
  public boolean mayMatter(Harm.Subject workload, MountedPaths table, MountedPaths.Entry mount) {
    return mount.writable() && of(workload, table, mount) != DataRole.DISPOSABLE;
  }

  DataRole of(Harm.Subject workload, MountedPaths table, MountedPaths.Entry mount) {
    DataRole usual = usual(table, mount);
    if (isStated(AssumptionForm.SINGLE_WRITER, workload, mount)) {
      return DataRole.DATABASE;
    }
    if (isStated(AssumptionForm.MATTERS, workload, mount)) {
      return usual.needsSingleWriter() ? DataRole.DATABASE : DataRole.FILES;
    }
    return isStated(AssumptionForm.DISPOSABLE, workload, mount) ? DataRole.DISPOSABLE : usual;
  }

  /** A lock stops a second writer, even if the user can do without the data. */
  boolean needsSingleWriter(Harm.Subject workload, MountedPaths table, MountedPaths.Entry mount) {
    return usual(table, mount).needsSingleWriter()
        || isStated(AssumptionForm.SINGLE_WRITER, workload, mount);
  }

  /**
   * Returns whether it is unknown if a directory allows several writers. Storage that all nodes
   * reach is assumed to be meant for that, except where programs keep their own state.
   */
  boolean mayNeedSingleWriter(Harm.Subject workload, MountedPaths table, MountedPaths.Entry mount) {
    DataRole role = usual(table, mount);
    boolean isOwn =
        mount.storage().type() != MountBacking.Type.SHARED || STATE.matcher(mount.path()).matches();
    return (role == DataRole.SNAPSHOT || (role == DataRole.UNKNOWN && isOwn))
        && of(workload, table, mount) != DataRole.DISPOSABLE;
  }

  private static DataRole usual(MountedPaths table, MountedPaths.Entry mount) {
    if (DATABASE.matcher(mount.path()).matches()
        && mount.storage().type() != MountBacking.Type.UNMOUNTED) {
      return DataRole.DATABASE;
    }
    DataRole role =
        DataImage.of(table.program())
            .filter(known -> known.path().equals(mount.path()))
            .map(DataImage::role)
            .orElse(DataRole.UNKNOWN);
    if (role == DataRole.SNAPSHOT
        && PublicParts.DURABLE.matcher(String.join(" ", table.program().args())).find()) {
      return DataRole.DATABASE;
    }
    if (role.alwaysMatters()) {
      return role;
    }
    boolean hasFiles =
        FILES.matcher(mount.path()).matches()
            || (mount.storage().lasts() && FILES.matcher(mount.name()).matches());
    if (hasFiles && !DISPOSABLE.matcher(mount.path()).matches()) {
      return DataRole.FILES;
    }
    return isDisposable(mount) ? DataRole.DISPOSABLE : role;
  }

  static boolean canKeepData(MountedPaths.Entry mount) {
    return mount.writable() && mount.storage().lasts() && !isDisposable(mount);
  }

  private static boolean isDisposable(MountedPaths.Entry mount) {
    MountBacking storage = mount.storage();
    boolean ofNode =
        storage.type() == MountBacking.Type.HOST
            && (OF_NODE.matcher(storage.path()).matches()
                || OF_NODE.matcher(mount.path()).matches());
    return ofNode
        || DISPOSABLE.matcher(mount.path()).matches()
        || DISPOSABLE_NAME.matcher(mount.name()).matches();
  }

  boolean isStated(AssumptionForm form, Harm.Subject workload, MountedPaths.Entry mount) {
    return assumptions.use(
        form, line -> line.names(name(workload, mount)) || line.names(name(workload, mount) + "/"));
  }

  /**
   * Returns whether a path of the nodes is stated to be a network file system, or to be within one.
   */
  boolean isOnAllNodes(MountBacking storage) {
    if (storage.type() != MountBacking.Type.HOST) {
      return false;
    }
    for (String path = storage.path();
        !path.isEmpty();
        path = path.substring(0, path.lastIndexOf('/'))) {
      String directory = path;
      if (assumptions.use(
          AssumptionForm.SHARED_PATH,
          line -> line.names(directory) || line.names(directory + "/"))) {
        return true;
      }
    }
    return false;
  }

  /** Returns a directory as assumptions name it. */
  static String name(Harm.Subject workload, MountedPaths.Entry mount) {
    return workload.name() + ":" + mount.path();
  }

  /** Returns a doubt, and proposes the line for it. A name in a line has no space or comma. */
  String doubt(String doubt, AssumptionForm form, String name) {
    return assumptions.settledBy(doubt, form.of(name.replaceAll("[\\s\\h,]", "*")));
  }
}
