package dev.swarmsim.kubernetes.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Checks that an index gives what a scan gives, whenever it is first used. */
class ObjectCacheProperties {
  @Property(tries = 200)
  void indexesAgreeWithAScan(@ForAll long seed) {
    var random = new SplittableRandom(seed);
    var cache = new ObjectCache();
    var model = new TreeMap<String, Tree>();
    for (int step = 0; step < 60; step++) {
      String value = "v" + random.nextInt(3);
      Tree pod =
          ApiKind.POD
              .named(random.nextBoolean() ? "a" : "a-b", "p" + random.nextInt(5))
              .withLabel("app", value)
              .with("spec.nodeName", "v" + random.nextInt(3))
              .plus(Owners.PATH, Tree.of("uid", "v" + random.nextInt(3)));
      Tree stored = random.nextInt(4) == 0 ? null : pod;
      assertEquals(model.get(pod.key()), cache.put(ApiKind.POD, pod.key(), stored));
      model.compute(pod.key(), (_, _) -> stored);
      BiConsumer<Collection<Tree>, Predicate<Tree>> agrees =
          (found, test) ->
              assertEquals(model.values().stream().filter(test).toList(), List.copyOf(found));
      switch (random.nextInt(12)) {
        case 0 -> agrees.accept(cache.in(ApiKind.POD, "a"), one -> one.namespace().equals("a"));
        case 1 -> agrees.accept(cache.podsOn(value), one -> Pods.node(one).equals(value));
        case 2 ->
            agrees.accept(
                cache.ownedBy(ApiKind.POD, value),
                one -> one.trees(Owners.PATH).getFirst().text("uid").equals(value));
        case 3 ->
            agrees.accept(
                cache.selected(ApiKind.POD, "a", Selector.ofLabels(pod.labels())),
                one -> one.namespace().equals("a") && one.labels().equals(pod.labels()));
        default -> assertEquals(model.size(), cache.unsorted(ApiKind.POD).size());
      }
    }
  }

  @Property(tries = 200)
  void mirrorsOfOneListChangeIndependently(@ForAll long seed) {
    var random = new SplittableRandom(seed);
    List<ObjectCache> caches = List.of(new ObjectCache(), new ObjectCache(), new ObjectCache());
    List<SortedMap<String, Tree>> models =
        List.of(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
    for (int step = 0; step < 100; step++) {
      int own = random.nextInt(3);
      ObjectCache cache = caches.get(own);
      SortedMap<String, Tree> model = models.get(own);
      Tree pod = ApiKind.POD.named("a", "p" + random.nextInt(6)).withLabel("step", "s" + step);
      switch (random.nextInt(6)) {
        case 0 -> {
          int source = random.nextInt(3);
          var listed = new TreeMap<>(models.get(source));
          cache.mirror(ApiKind.POD, caches.get(source).list(ObjectFilter.all(ApiKind.POD)));
          model.clear();
          model.putAll(listed);
        }
        case 1 ->
            assertEquals(List.copyOf(model.values()), List.copyOf(cache.in(ApiKind.POD, "a")));
        case 2 ->
            assertEquals(
                Optional.ofNullable(model.get(pod.key())), cache.find(ApiKind.POD, pod.key()));
        default -> {
          Tree stored = random.nextInt(4) == 0 ? null : pod;
          cache.putLater(ApiKind.POD, pod.key(), stored);
          model.compute(pod.key(), (_, _) -> stored);
        }
      }
    }
  }
}
