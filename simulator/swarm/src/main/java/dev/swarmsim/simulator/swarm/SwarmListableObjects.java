package dev.swarmsim.simulator.swarm;

import dev.swarmsim.scheduler.model.Annotations;
import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.docker.stackfile.Namespace;
import dev.swarmsim.simulator.run.cluster.ListableObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The services, secrets and configs of a swarm, as the lists of {@code docker} find them. */
final class SwarmListableObjects extends ListableObjects implements SwarmObserver {
  private final SwarmCluster cluster;

  SwarmListableObjects(SwarmCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void committed(StoreCommit commit) {
    for (StoreEvent<?> event : commit.events()) {
      event.before().stream().flatMap(SwarmListableObjects::items).forEach(this::remember);
    }
  }

  @Override
  protected Stream<Item> present() {
    return cluster.store().stream()
        .flatMap(store ->
            Stream.of(ObjectKind.SERVICE, ObjectKind.SECRET, ObjectKind.CONFIG)
                .<Object>flatMap(kind -> store.all(kind).stream()))
        .flatMap(SwarmListableObjects::items);
  }

  private static Stream<Item> items(Object object) {
    return switch (object) {
      case Service service -> item("services", service.getSpec().getAnnotations());
      case Secret secret -> item("secrets", secret.getSpec().getAnnotations());
      case Config config -> item("configs", config.getSpec().getAnnotations());
      default -> Stream.empty();
    };
  }

  private static Stream<Item> item(String kind, Annotations named) {
    return Stream.of(
        new Item(kind, "", named.getName(), named.getName(), new TreeMap<>(named.getLabelsMap())));
  }

  @Override
  public Optional<Query> query(List<String> words, String namespace) {
    var arguments = new ArrayList<String>();
    var filters = new ArrayList<String>();
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      if (word.matches("-f|--filter|--format") && i + 1 < words.size()) {
        word += "=" + words.get(++i);
      }
      if (word.matches("(-f|--filter)=.*")) {
        filters.add(word.substring(word.indexOf('=') + 1));
      } else if (!word.startsWith("-")) {
        arguments.add(word);
      }
    }
    if (arguments.size() < 2) {
      return Optional.empty();
    }
    String noun = arguments.getFirst();
    List<String> named = arguments.subList(2, arguments.size());
    Predicate<Item> selects;
    switch (noun + " " + arguments.get(1).replace("list", "ls")) {
      case "service ls", "secret ls", "config ls" -> selects = _ -> true;
      case "stack ls" -> selects = item -> item.labels().containsKey(Namespace.LABEL);
      case "stack services", "stack ps" ->
          selects = item -> named.contains(item.labels().getOrDefault(Namespace.LABEL, ""));
      case "service ps" -> selects = item -> named.stream().anyMatch(item.name()::startsWith);
      default -> {
        return Optional.empty();
      }
    }
    String kind = noun.equals("stack") ? "services" : noun + "s";
    return Optional.of(
        new Query(Set.of(kind), Optional.empty(), selects.and(item -> passes(item, filters))));
  }

  /** As in Docker, all label filters must match, and any one name filter, which may name a task. */
  private static boolean passes(Item item, List<String> filters) {
    List<String> names = values(filters, "name=").toList();
    return values(filters, "label=").allMatch(label -> hasLabel(item, label.split("=", 2)))
        && (names.isEmpty()
            || names.stream()
                .anyMatch(
                    name -> item.name().startsWith(name) || name.startsWith(item.name() + ".")));
  }

  private static Stream<String> values(List<String> filters, String key) {
    return filters.stream()
        .filter(one -> one.startsWith(key))
        .map(one -> one.substring(key.length()));
  }

  private static boolean hasLabel(Item item, String[] label) {
    return label.length == 1
        ? item.labels().containsKey(label[0])
        : label[1].equals(item.labels().get(label[0]));
  }
}
