package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.wording.NameTable;

/**
 * Flags of docker 28.2 and Compose 5.5 that are not simulated, so that they are not reported as
 * unknown.
 */
final class UnsimulatedFlags {
  /** A row has the names of commands, a colon, and their flags. */
  private static final String FLAGS =
      """
      attach, run: --detach-keys --sig-proxy
      build: --add-host --cache-from --cgroup-parent --compress --cpu-period --cpu-quota -c
      build: --cpu-shares --cpuset-cpus --cpuset-mems --iidfile --isolation --memory -m
      build: --memory-swap --network --security-opt --shm-size --squash --ulimit
      build, create, pull, push, run: --disable-content-trust
      compose: --all-resources --ansi --compatibility --dry-run --env-file --no-ansi --parallel --profile --progress --project-directory --verbose --version -v --workdir
      compose build: --build-arg --builder --check --compress --dry-run --force-rm -m --memory --no-rm --parallel --print --progress --provenance --pull --push -q --quiet --sbom --ssh --with-dependencies
      compose down: --dry-run --rmi -t --timeout --volume
      compose logs: --dry-run --index --no-color --no-log-prefix --since -t --timestamps --until
      compose ps: --dry-run --filter --format --no-trunc --orphans --services --status
      compose up: --abort-on-container-exit --abort-on-container-failure --always-recreate-deps --attach --attach-dependencies --dry-run --exit-code-from --menu --no-attach --no-build --no-color --no-deps --no-log-prefix --no-recreate --no-start --pull --quiet-build --quiet-pull -V --renew-anon-volumes --scale -t --timeout --timestamps --wait --wait-timeout -w --watch -y --yes
      container inspect: --size -s
      cp: --follow-link -L
      create, run: --attach -a --blkio-weight-device --cidfile --cpu-count --cpu-percent --gpus
      create, run: --device-read-bps --device-read-iops --device-write-bps --device-write-iops
      create, run: --io-maxbandwidth --io-maxiops --kernel-memory --label-file --pull --quiet -q
      create, run: --use-api-socket
      create, run, update: --cpu-rt-period --cpu-rt-runtime
      create, history, image inspect, import, load, pull, push, rmi, run, save: --platform
      exec: --detach-keys --env-file
      history: --human -H
      images: --digests --tree
      network connect: --gw-priority
      network create: --ipv4
      plugin ls: --no-trunc
      pull: --all-tags -a
      restart, stop: --signal -s
      rm: --link -l
      rmi: --no-prune
      start: --attach -a --checkpoint --checkpoint-dir --detach-keys --interactive -i
      swarm ca: --ca-cert --ca-key --external-ca
      system df: --format
      volume create: --availability --group --limit-bytes --required-bytes --scope --secret
      volume create: --sharing --topology-preferred --topology-required --type
      volume ls: --cluster
      """;

  private UnsimulatedFlags() {}

  /** Returns whether the flag exists in docker but is not simulated. */
  static boolean has(String command, String flag) {
    return NameTable.get(FLAGS, command.substring("docker ".length())).contains(flag);
  }
}
