package dev.swarmsim.simulator.campaign;

import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The built-in campaign, used when no scenario is given. */
public final class DefaultCampaign {
  /** The name that selects it on the command line, in place of a file. */
  public static final String NAME = "default-campaign";

  /** The name of the campaign for the members of a swarm, and for its repairs. */
  public static final String MANAGERS = "managers-campaign";

  /** The name of the default's counterpart for Kubernetes. */
  public static final String KUBERNETES = "kubernetes-campaign";

  /** The name of the campaign for the members of etcd, and for restores. */
  public static final String ETCD = "etcd-campaign";

  /** The name of the same campaign on a control plane of static pods. */
  public static final String KUBEADM = "kubeadm-campaign";

  /** The names of all built-in campaigns. */
  public static final List<String> NAMES = List.of(NAME, MANAGERS, KUBERNETES, ETCD, KUBEADM);

  private DefaultCampaign() {}

  /** Returns the YAML source of the built-in campaign with a name. */
  public static Optional<String> named(String name) {
    if (name.equals(KUBEADM)) {
      return named(ETCD)
          .map(text ->
              text.replace(ETCD, KUBEADM).replace("spare: 2", "spare: 2, static-pods: true"));
    }
    return NAMES.contains(name)
        ? Optional.of(read(name.replace("-campaign", ".yaml")))
        : Optional.empty();
  }

  /** Returns its YAML source. */
  public static String text() {
    return read("default.yaml");
  }

  /** Returns the YAML source of the campaign for Kubernetes. */
  public static String kubernetesText() {
    return read("kubernetes.yaml");
  }

  private static String read(String file) {
    try (InputStream stream = DefaultCampaign.class.getResourceAsStream(file)) {
      if (stream == null) {
        throw new IllegalStateException(file + " is missing from this build");
      }
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns the parsed scenario. */
  public static ScenarioSpec scenario() {
    try {
      return ScenarioRunner.reader().read(NAME, text());
    } catch (ScenarioException invalid) {
      throw new IllegalStateException(invalid.problems().getFirst().render(), invalid);
    }
  }
}
