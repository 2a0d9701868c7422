package dev.swarmsim.simulator.kube;

import dev.swarmsim.kubernetes.etcd.DatabaseFile;
import dev.swarmsim.kubernetes.etcd.StoreTransaction;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.simulator.kube.etcd.EtcdMember;
import dev.swarmsim.simulator.kube.etcd.OperatorRequests;
import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.FaultHolds;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.scenario.StoreFault;
import dev.swarmsim.simulator.scenario.Target;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The quota and the alarm of a cluster's etcd, and what an operator does about them. */
public record EtcdSpace(KubeSoftware cluster) {
  private record WritesFailed(long writes) implements FaultEffect {
    @Override
    public String describe() {
      return FaultEffect.count(writes, "write") + " failed for lack of space";
    }
  }

  /** Returns whether the running member with the most applied entries has the alarm NOSPACE. */
  public boolean isAlarmed() {
    return cluster.etcdMachines().stream()
        .flatMap(name -> cluster.node(name).etcd().stream())
        .filter(member -> member.group() == cluster.etcd().shown())
        .max(Comparator.comparingLong(EtcdMember::appliedIndex))
        .filter(member -> member.store().isAlarmed())
        .isPresent();
  }

  /** Returns whether the alarm is raised, or the next write raises it on whichever member. */
  boolean rejectsWrites() {
    return isAlarmed() || cluster.liveMembers().stream().allMatch(name -> file(name).isFull());
  }

  public DatabaseFile file(String controlPlane) {
    return cluster.etcd().pod(controlPlane).file();
  }

  /** Returns whether a member's quota is not the default one, or more than half used. */
  public boolean isTight(String controlPlane) {
    DatabaseFile file = file(controlPlane);
    return file.quotaBytes() != DatabaseFile.DEFAULT_QUOTA_BYTES
        || 2 * file.sizeBytes() > file.quotaBytes();
  }

  /** Ends a shortage for a check of liveness: restores the quotas, and disarms the alarm. */
  public void heal() {
    setQuota(cluster.controlPlanes(), DatabaseFile.DEFAULT_QUOTA_BYTES);
    if (isAlarmed()) {
      withLeader(cluster.controlPlanes())
          .ifPresent(member -> member.propose(StoreTransaction.Purpose.DISARM));
    }
  }

  private void setQuota(List<String> names, long bytes) {
    names.forEach(name -> file(name).setQuotaBytes(bytes));
  }

  private Optional<EtcdMember> withLeader(List<String> names) {
    return names.stream()
        .flatMap(name -> cluster.node(name).etcd().stream())
        .filter(member -> member.raft().leader().isPresent())
        .findFirst();
  }

  void inject(StoreFault fault, Injection injection, FaultHolds holds) {
    switch (fault) {
      case StoreFault.Quota(var target, long bytes) -> {
        List<String> names = members(target, injection);
        if (!names.isEmpty()) {
          injection.count(cluster.etcd()::writesWithoutSpace, WritesFailed::new);
          changeQuota(names, bytes, injection);
          injection.onEnd(
              holds.hold(
                  fault.getClass(),
                  names,
                  bytes,
                  DatabaseFile.DEFAULT_QUOTA_BYTES,
                  (held, quota) -> changeQuota(held, quota, injection.next())));
        }
      }
      case StoreFault.Maintain(var target, var command) -> {
        List<String> names = members(target, injection);
        switch (command) {
          case DEFRAG -> names.forEach(name -> defragment(name, injection));
          case COMPACT ->
              propose(
                  names, StoreTransaction.Purpose.COMPACT, "compaction of its history", injection);
          case DISARM ->
              propose(names, StoreTransaction.Purpose.DISARM, "end of its alarm", injection);
        }
      }
    }
  }

  private List<String> members(Target target, Injection injection) {
    target.names().stream()
        .filter(name -> !cluster.etcdMachines().contains(name))
        .forEach(name -> injection.miss(name, name + " has no member of etcd"));
    return target.names().stream().filter(cluster.etcdMachines()::contains).toList();
  }

  private void changeQuota(List<String> names, long bytes, Injection injection) {
    setQuota(names, bytes);
    injection.log(
        "etcd on %s has a quota of %s"
            .formatted(String.join(", ", names), Quantity.ofBytes(bytes)));
  }

  private void defragment(String name, Injection injection) {
    Optional<EtcdMember> member = cluster.node(name).etcd();
    if (member.isEmpty()) {
      injection.miss(name, "etcd on " + name + " does not run");
      return;
    }
    Quantity before = Quantity.ofBytes(file(name).sizeBytes());
    file(name).defragment(member.get().store());
    OperatorRequests requests = member.get().operators();
    requests.serve(() -> requests.defragment(() -> {}));
    injection.log(
        "etcd on %s is defragmented from %s to %s, and serves no client for %d ms"
            .formatted(
                name,
                before,
                Quantity.ofBytes(file(name).sizeBytes()),
                requests.defragmentationNanos() / Times.MILLISECOND));
  }

  private void propose(
      List<String> names, StoreTransaction.Purpose purpose, String what, Injection injection) {
    Optional<EtcdMember> member = withLeader(names);
    if (member.isPresent()) {
      member.get().propose(purpose);
      injection.log("etcd is asked for the " + what);
    } else {
      names.forEach(name -> injection.miss(name, "etcd on " + name + " is down or has no leader"));
    }
  }
}
