package dev.swarmsim.simulator.advice.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The table of well-known images that declare a volume for their data. Without a mount at exactly
 * that path, Docker and containerd give each container a new one.
 *
 * @param image matches the name and tag, without registry and owner
 * @param server the first argument with which the image runs its server
 */
public record DataImage(Pattern image, String server, String path, DataRole role) {
  private static final List<DataImage> TABLE =
      List.of(
          row(
              "postg(res|is):(9|1[0-7])(\\D.*)?",
              "postgres",
              "/var/lib/postgresql/data",
              DataRole.DATABASE),
          row("postg(res|is):.*", "postgres", "/var/lib/postgresql", DataRole.DATABASE),
          row("(mysql|mariadb|percona):.*", "mysqld|mariadbd", "/var/lib/mysql", DataRole.DATABASE),
          row("mongo:.*", "mongod", "/data/db", DataRole.DATABASE),
          row("couchdb:.*", ".*couchdb", "/opt/couchdb/data", DataRole.DATABASE),
          row("cassandra:.*", "cassandra", "/var/lib/cassandra", DataRole.DATABASE),
          row("influxdb:1\\..*", "influxd", "/var/lib/influxdb", DataRole.DATABASE),
          row("influxdb:2.*", "influxd", "/var/lib/influxdb2", DataRole.DATABASE),
          row("(zookeeper|neo4j):.*", "zkServer.sh|neo4j", "/data", DataRole.DATABASE),
          row("rabbitmq:.*", "rabbitmq-server", "/var/lib/rabbitmq", DataRole.FILES),
          row("minio:.*", "minio|server", "/data", DataRole.DATABASE),
          row(
              "(wordpress|nextcloud):.*",
              "apache2-foreground|php-fpm",
              "/var/www/html",
              DataRole.FILES),
          row("ghost:.*", "node", "/var/lib/ghost/content", DataRole.FILES),
          row("prometheus:.*", "", "/prometheus", DataRole.METRICS),
          row("(redis|valkey):.*", "\\w+-server", "/data", DataRole.SNAPSHOT));

  private static DataImage row(String image, String server, String path, DataRole role) {
    return new DataImage(Pattern.compile(image), server, path, role);
  }

  /** Returns whether an image is a store, which is called by other programs and calls none. */
  public static boolean isStore(MountedPaths.Program program) {
    return of(program)
        .filter(known ->
            known.mayRunServer(program)
                && (known.role == DataRole.DATABASE || known.role == DataRole.SNAPSHOT))
        .isPresent();
  }

  static Optional<DataImage> of(MountedPaths.Program program) {
    String name = program.shortImage();
    return TABLE.stream().filter(row -> row.image.matcher(name).matches()).findFirst();
  }

  /**
   * Adds the image's volume to a container's mounts, unless the data is likely to be in one of
   * them.
   */
  static MountedPaths complete(MountedPaths table) {
    Optional<DataImage> known = of(table.program());
    if (known.isEmpty()
        || !known.get().mayRunServer(table.program())
        || known.get().isMountedIn(table)) {
      return table;
    }
    var entries = new ArrayList<>(table.entries());
    entries.add(new MountedPaths.Entry(known.get().path, "", MountBacking.UNMOUNTED, true));
    return new MountedPaths(table.container(), table.program(), entries);
  }

  /** The image of a database also runs its clients and its backups. */
  private boolean mayRunServer(MountedPaths.Program program) {
    if (!program.command().isEmpty()) {
      return program.command().getFirst().matches(server);
    }
    return program.args().isEmpty()
        || program.hasHiddenArgs()
        || program.args().getFirst().matches("(?s)-.*|" + server);
  }

  private boolean isMountedIn(MountedPaths table) {
    MountedPaths.Program program = table.program();
    boolean mayBeMoved = !program.dataVariables().isEmpty() || program.hasHiddenArgs();
    for (MountedPaths.Entry mount : table.entries()) {
      // Bitnami's images have the same names, and other directories.
      boolean otherLayout = mount.path().contains("/bitnami/");
      boolean chosen =
          mayBeMoved
              || Stream.concat(program.command().stream(), program.args().stream())
                  .anyMatch(word -> word.contains(mount.path()));
      if (mount.path().equals(path)
          || (mount.writable() && MountedPaths.contains(path, mount.path()))
          || otherLayout
          || (chosen && DataRoles.canKeepData(mount))) {
        return true;
      }
    }
    return false;
  }
}
