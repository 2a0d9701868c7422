package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.GenericResource;
import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.scheduler.model.Task;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Requires the task's reservations to fit on the node. Limits are ignored. */
final class ResourceFilter implements Filter {
  private static final long MIB = 1L << 20;
  private static final long GIB = 1L << 30;

  @Override
  public String name() {
    return NodeVerdict.RESOURCES;
  }

  @Override
  public Optional<Predicate<NodeUsage>> forTask(Task task) {
    Resources requested = task.getSpec().getReservations();
    if (requested.getNanoCpus() == 0
        && requested.getMemoryBytes() == 0
        && requested.getGenericCount() == 0) {
      return Optional.empty();
    }
    return Optional.of(info -> info.available().covers(requested));
  }

  @Override
  public String detail(Task task, NodeUsage info) {
    Resources requested = task.getSpec().getReservations();
    AvailableResources left = info.available();
    List<String> missing = new ArrayList<>();
    if (requested.getNanoCpus() != 0 && requested.getNanoCpus() > left.nanoCpus()) {
      missing.add("needs " + cpus(requested.getNanoCpus()) + " CPUs, " + cpus(left.nanoCpus()));
    }
    if (requested.getMemoryBytes() != 0 && requested.getMemoryBytes() > left.memoryBytes()) {
      missing.add(
          "needs "
              + memory(requested.getMemoryBytes(), RoundingMode.CEILING)
              + " of memory, "
              + memory(left.memoryBytes(), RoundingMode.FLOOR));
    }
    for (GenericResource request : requested.getGenericList()) {
      long generic = left.generic(request.getKind());
      if (request.getCount() > generic) {
        missing.add("needs " + request.getCount() + " " + request.getKind() + ", " + generic);
      }
    }
    return missing.stream().map(text -> text + " left").collect(Collectors.joining("; "));
  }

  private static String cpus(long nanoCpus) {
    return BigDecimal.valueOf(nanoCpus, 9).stripTrailingZeros().toPlainString();
  }

  /** Formats bytes as GiB or MiB. The caller rounds so that a shortfall stays visible. */
  private static String memory(long bytes, RoundingMode rounding) {
    boolean whole = bytes % GIB == 0;
    BigDecimal amount =
        BigDecimal.valueOf(bytes).divide(BigDecimal.valueOf(whole ? GIB : MIB), 1, rounding);
    return amount.stripTrailingZeros().toPlainString() + (whole ? " GiB" : " MiB");
  }

  @Override
  public String explain(int nodes) {
    return Filter.onNodes("insufficient resources", nodes);
  }
}
