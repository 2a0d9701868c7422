package dev.swarmsim.simulator.run.cluster;

import dev.swarmsim.simulator.container.Route;
import java.util.SortedSet;

/** The TCP ports that a cluster offers to visitors, and the containers behind them. */
public interface PublishedRoutes {
  /** Returns the ports that workloads publish on a node. */
  SortedSet<Integer> ports(String node);

  /** Returns the ports that standalone containers publish on a node. */
  SortedSet<Integer> standalonePorts(String node);

  /** Opens a connection to a port of a node, and returns where it ends. */
  Route route(String node, int port);

  /** Returns whether so many bytes of a connection fit through the path behind a node. */
  boolean carries(String node, Route.Open route, int bytes);
}
