package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.simulator.engine.json.NodeJson;
import dev.swarmsim.simulator.engine.json.TlsInfo;
import java.util.Map;
import java.util.Optional;

/**
 * The certificates that nodes report. During a root rotation every node still trusts the old root,
 * while its own certificate may already be issued by the new one.
 *
 * @param cluster the swarm as this manager knows it; empty without a leader
 */
public record NodeCertificates(Optional<Cluster> cluster) {
  /** Returns whether a root rotation is in progress. */
  public boolean rotating() {
    return cluster.filter(known -> !known.getRootRotation().isEmpty()).isPresent();
  }

  /** Returns the root and the issuer that every node should have. */
  public Optional<TlsInfo> desired() {
    return cluster.flatMap(TlsInfo::of);
  }

  /** Returns the root and the issuer of a node; empty if it has not reported them. */
  public Optional<TlsInfo> of(Node node) {
    Optional<TlsInfo> issuer = TlsInfo.ofRoot(node.getDescription().getRootDigest());
    return rotating() ? desired().flatMap(root -> issuer.map(root::issuedBy)) : issuer;
  }

  /** Returns the JSON tree of a node, including its certificates. */
  public Map<String, Object> json(Node node) {
    return of(node).map(tls -> NodeJson.of(node, tls)).orElseGet(() -> NodeJson.of(node));
  }
}
