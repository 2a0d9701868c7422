package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.SecretSpec;
import dev.swarmsim.simulator.engine.Lookup;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Control requests for secrets. */
final class SecretBackend extends PayloadBackend<Secret, SecretSpec> {
  private final ControlClient control;

  SecretBackend(ControlClient control) {
    super(Lookup.SECRETS, secret -> secret.getSpec().getAnnotations());
    this.control = control;
  }

  @Override
  public CompletableFuture<List<Secret>> candidates(List<String> references) {
    return control
        .send(r -> r.getListSecretsBuilder().addAllReferences(references))
        .thenApply(reply -> reply.getSecrets().getSecretsList());
  }

  @Override
  public CompletableFuture<String> create(SecretSpec spec) {
    return control
        .send(r -> r.getCreateSecretBuilder().setSpec(spec))
        .thenApply(reply -> reply.getSecret().getId());
  }

  @Override
  public CompletableFuture<Void> update(Secret secret, long version, SecretSpec spec) {
    return control.write(
        r -> r.getUpdateSecretBuilder().setId(secret.getId()).setVersion(version).setSpec(spec));
  }

  @Override
  public CompletableFuture<Void> remove(Secret secret) {
    return control.write(r -> r.getRemoveSecretBuilder().setId(secret.getId()));
  }
}
