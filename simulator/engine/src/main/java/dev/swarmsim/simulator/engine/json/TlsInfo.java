package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.JoinToken;
import dev.swarmsim.scheduler.RootCertificate;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.Map;
import java.util.Optional;

/**
 * The trust root and certificate issuer of a swarm or node.
 *
 * @param trustRoot the root certificate in PEM
 * @param issuerSubject the issuer's subject in DER and Base64
 * @param issuerPublicKey the issuer's public key in DER and Base64
 */
public record TlsInfo(String trustRoot, String issuerSubject, String issuerPublicKey) {
  /**
   * Returns the root certificate with a digest.
   *
   * @param digest empty if there is none yet
   */
  public static Optional<TlsInfo> ofRoot(String digest) {
    if (digest.isEmpty()) {
      return Optional.empty();
    }
    var root = new RootCertificate(digest);
    return Optional.of(new TlsInfo(root.pem(), RootCertificate.ISSUER_SUBJECT, root.publicKey()));
  }

  /**
   * Returns the root certificate of a swarm, identified by the digest in its join tokens. During a
   * rotation the issuer is the new root.
   */
  public static Optional<TlsInfo> of(Cluster cluster) {
    return JoinToken.parse(cluster.getJoinTokens().getWorker())
        .flatMap(token -> ofRoot(token.digest()))
        .map(root -> ofRoot(cluster.getRootRotation()).map(root::issuedBy).orElse(root));
  }

  /** Returns this trust root with the issuer of another certificate. */
  public TlsInfo issuedBy(TlsInfo other) {
    return new TlsInfo(trustRoot, other.issuerSubject, other.issuerPublicKey);
  }

  /** Returns the {@code TLSInfo} object of the API. */
  public Map<String, Object> json() {
    return new JsonObject()
        .putIfAny("TrustRoot", trustRoot)
        .putIfAny("CertIssuerSubject", issuerSubject)
        .putIfAny("CertIssuerPublicKey", issuerPublicKey)
        .build();
  }
}
