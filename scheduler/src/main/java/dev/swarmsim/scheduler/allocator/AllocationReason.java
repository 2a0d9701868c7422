package dev.swarmsim.scheduler.allocator;

import java.util.List;
import java.util.Locale;

/** Reason why a service or task is not allocated. {@code toString} returns a clause for users. */
public sealed interface AllocationReason {

  /** A required network no longer exists, for example after a rollback to an old spec. */
  record NetworkMissing(String networkId) implements AllocationReason {
    @Override
    public String toString() {
      return "network " + networkId + " does not exist";
    }
  }

  /** The service publishes an ingress port, but there is no ingress network. */
  record IngressMissing() implements AllocationReason {
    @Override
    public String toString() {
      return "it publishes a port in ingress mode, and there is no ingress network";
    }
  }

  /**
   * A required network has no subnet yet.
   *
   * @param why the reason why it has none
   */
  record NetworkWaits(String network, String why) implements AllocationReason {
    @Override
    public String toString() {
      return "network " + network + " has no subnet: " + why;
    }
  }

  /**
   * A network has no address left.
   *
   * @param network its name
   * @param addresses its usable addresses, excluding the gateway
   * @param vips those used as virtual IPs of services
   * @param tasks those used by tasks
   * @param balancers those used by node load balancers
   */
  record NoAddress(String network, long addresses, long vips, long tasks, long balancers)
      implements AllocationReason {
    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "network %s has 0 of %d addresses free (%s, %s, %s)",
          network,
          addresses,
          count(vips, "virtual address", "virtual addresses"),
          count(tasks, "task", "tasks"),
          count(balancers, "node load balancer", "node load balancers"));
    }

    private static String count(long number, String one, String many) {
      return number + " " + (number == 1 ? one : many);
    }
  }

  /** A requested address is in use or outside the subnet. */
  record AddressTaken(String network, String address) implements AllocationReason {
    @Override
    public String toString() {
      return "address %s of network %s is in use or outside its subnet".formatted(address, network);
    }
  }

  /** A requested ingress port belongs to another service. */
  record PortTaken(int port, String protocol, String service) implements AllocationReason {
    @Override
    public String toString() {
      return String.format(
          Locale.ROOT, "port %d/%s is published by service %s", port, protocol, service);
    }
  }

  /**
   * A requested ingress port is out of range.
   *
   * @param port the port number, unsigned
   */
  record NoSuchPort(int port) implements AllocationReason {
    @Override
    public String toString() {
      return "port %s is out of range; the maximum is 65535"
          .formatted(Integer.toUnsignedString(port));
    }
  }

  /** The dynamic port range is exhausted. */
  record NoPort(String protocol) implements AllocationReason {
    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "every %s port from %d to %d is published",
          protocol,
          PortAllocator.FIRST,
          PortAllocator.LAST);
    }
  }

  /** The task's service is not allocated yet. */
  record ServiceWaits(String service, List<AllocationReason> reasons) implements AllocationReason {
    public ServiceWaits {
      reasons = List.copyOf(reasons);
    }

    @Override
    public String toString() {
      return "service %s is not allocated yet: %s"
          .formatted(service, AllocationExplanation.join(reasons));
    }
  }

  /** Nothing blocks the allocation: the leader has not processed it yet, or there is no leader. */
  record NotYet() implements AllocationReason {
    @Override
    public String toString() {
      return "nothing blocks the allocation; it is waiting for a leader to process it";
    }
  }
}
