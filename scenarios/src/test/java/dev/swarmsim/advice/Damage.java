package dev.swarmsim.advice;

import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.generate.ScenarioGenerator;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;

/** The kinds of cluster, each with its faults and the commands of a clumsy student. */
enum Damage {
  SWARM(
      "managers: 5, workers: 2, spare: 1",
      "managers: {any: [1, 2, 3, 3, 3, 3, 5]}",
      """
      swarm-members, swarm-members, swarm-reinstall, swarm-force, swarm-force, swarm-restore,
      swarm-autolock, kill, pause, {stop: a-live-manager}, {replace: a-live-manager},
      {on: a-live-manager, shell: 'readdress $(hostname) --ip 10.9.0.{2..200}'},
      {firewall: a-live-manager, port: 2377},
      {on: a-live-manager, shell: 'docker swarm leave --force; docker swarm init'},
      {on: a-live-manager, shell: 'systemctl stop docker; cd /var/lib/docker; mv swarm swarm.$$; systemctl start docker'}
      """
          .replace("$$", "{1..99}")),
  STATIC_PODS(
      "orchestrator: kubernetes, static-pods: true, control-planes: 3, workers: 2, spare: 1",
      "control-planes: {any: [1, 3, 3]}",
      """
      etcd-members, etcd-force, etcd-restore, kill-process, {replace: a-live-manager},
      {firewall: a-live-manager, port: 2380}, {on: a-live-manager, shell: 'rm -rf /var/lib/etcd'},
      {on: a-live-manager, shell: 'systemctl stop kubelet'},
      {on: a-live-manager, shell: 'mv /var/lib/etcd /var/lib/etcd.{1..99}'},
      {on: a-live-manager, shell: 'mv DIR/PROGRAM.yaml {/tmp|/root|/etc/kubernetes}'},
      {on: a-live-manager, shell: 'mv DIR/*.yaml /tmp'},
      {on: a-live-manager, shell: 'rm DIR/PROGRAM.yaml'},
      {on: a-live-manager, shell: 'cp DIR/etcd.yaml DIR/etcd.yaml.bak; sed -i s/snapshot-count/snapshots/ DIR/etcd.yaml.bak'},
      {on: a-live-manager, shell: 'sed -i "{s/^spec:/spec/|s/image: .*/&x/|s/-file=/-fil=/|s/ca.crt/ca.cert/|s/:2379/:2397/}" DIR/PROGRAM.yaml'},
      {on: a-live-manager, shell: 'sed -i "s#{--data-dir=|path: |}/var/lib/etcd#&-new#" DIR/etcd.yaml'}
      """
          .replace("DIR", "/etc/kubernetes/manifests")
          .replace("PROGRAM", "{etcd|etcd|kube-apiserver}")),
  KUBERNETES(
      "orchestrator: kubernetes, control-planes: 3, workers: 2, spare: 1",
      "control-planes: {any: [1, 3, 3]}",
      """
      etcd-members, etcd-members, etcd-force, etcd-restore, kill-process, pause-process,
      {replace: a-live-manager}, {on: a-live-manager, etcd: --data-dir /var/lib/etcd-new}
      """);

  private final String text;

  Damage(String cluster, String vary, String own) {
    this.text =
        """
        scenario: 1
        name: broken
        cluster: {%s}
        random:
          pick: 3..8
          from: [crash, crash, topple, partition, isolate, delay, slow-disk, disk-error,
        %s    ]
          during: 20s..140s
          for: log:1s..40s
          budget: none
          vary: {%s}
        """
            .formatted(cluster, own.indent(4), vary);
  }

  ScenarioSpec scenario(long seed) {
    try {
      return ScenarioGenerator.concrete(ScenarioRunner.reader().read("broken.yaml", text), seed);
    } catch (ScenarioException invalid) {
      throw new AssertionError(invalid);
    }
  }
}
