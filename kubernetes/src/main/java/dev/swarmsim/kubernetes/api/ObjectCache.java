package dev.swarmsim.kubernetes.api;

import dev.swarmsim.kubernetes.object.AttachableDisk;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Objects by kind and key, with indexes.
 *
 * <p>An index is built when it is first used, and then follows each change. Results are in the
 * order of their keys, and are views that a change invalidates.
 */
public final class ObjectCache {
  /** The ways to find objects other than by key. */
  private enum Index {
    NAME,
    OWNER,
    NODE,
    LABEL,
    STORAGE
  }

  private static final class OfKind {
    private final Map<String, Tree> objects = new LinkedHashMap<>();

    /** Null until it is first used. */
    private NavigableMap<String, Tree> sorted;

    private final Map<Index, Map<String, SortedMap<String, Tree>>> indexes =
        new EnumMap<>(Index.class);

    /** The last result of {@link #list}; null after a change. */
    private Listing listing;

    /** What {@link #mirror} has received, until it is copied to {@link #objects}; else null. */
    private Listing borrowed;

    /** The changes since {@link #borrowed}, with null for a removal. */
    private final Map<String, Tree> later = new LinkedHashMap<>();
  }

  /** The objects of a kind at one time. All caches that mirror them share their indexes. */
  private static final class Listing extends AbstractList<Tree> {
    private final List<Tree> objects;

    /** Null until it is first used. */
    private OfKind shared;

    Listing(Collection<Tree> objects) {
      this.objects = List.copyOf(objects);
    }

    @Override
    public Tree get(int index) {
      return objects.get(index);
    }

    @Override
    public int size() {
      return objects.size();
    }

    OfKind shared(ApiKind kind) {
      if (shared == null) {
        shared = new OfKind();
        objects.forEach(object -> shared.objects.put(kind.key(object), object));
      }
      return shared;
    }
  }

  private final Map<ApiKind, OfKind> kinds = new EnumMap<>(ApiKind.class);

  /** Returns the objects of a kind, for reading. */
  private OfKind of(ApiKind kind) {
    OfKind known = kinds.get(kind);
    if (known != null && known.borrowed == null) {
      return known;
    }
    return known != null && known.later.isEmpty() ? known.borrowed.shared(kind) : own(kind);
  }

  /** Returns the objects of a kind, for changing. */
  private OfKind own(ApiKind kind) {
    OfKind known = kinds.computeIfAbsent(kind, _ -> new OfKind());
    if (known.borrowed != null) {
      known.borrowed.forEach(object -> known.objects.put(kind.key(object), object));
      known.later.forEach((key, object) -> known.objects.compute(key, (_, _) -> object));
      known.later.clear();
      known.borrowed = null;
    }
    return known;
  }

  public Optional<Tree> find(ApiKind kind, String key) {
    OfKind known = kinds.get(kind);
    if (known == null || known.borrowed == null) {
      return Optional.ofNullable(known == null ? null : known.objects.get(key));
    }
    return Optional.ofNullable(
        known.later.getOrDefault(key, known.borrowed.shared(kind).objects.get(key)));
  }

  public Optional<Tree> find(ApiKind kind, String namespace, String name) {
    return find(kind, namespace + "/" + name);
  }

  /** Returns the objects of a kind by key. */
  public NavigableMap<String, Tree> byKey(ApiKind kind) {
    OfKind known = of(kind);
    if (known.sorted == null) {
      known.sorted = new TreeMap<>(known.objects);
    }
    return Collections.unmodifiableNavigableMap(known.sorted);
  }

  /** Returns the objects of a kind in the order of their arrival, which needs no index. */
  public Collection<Tree> unsorted(ApiKind kind) {
    return Collections.unmodifiableCollection(of(kind).objects.values());
  }

  public Collection<Tree> all(ApiKind kind) {
    return byKey(kind).values();
  }

  /** Returns the objects of one namespace. */
  public Collection<Tree> in(ApiKind kind, String namespace) {
    // In the order of characters, '0' follows '/'.
    return byKey(kind).subMap(namespace + "/", namespace + "0").values();
  }

  /** Returns the objects of all namespaces that have a name. */
  public Collection<Tree> named(ApiKind kind, String name) {
    return indexed(kind, Index.NAME, name);
  }

  /** Returns the objects that have a reference to an owner. */
  public Collection<Tree> ownedBy(ApiKind kind, String ownerUid) {
    return indexed(kind, Index.OWNER, ownerUid);
  }

  /** Returns the objects of a namespace that have no controller. */
  public Collection<Tree> orphans(ApiKind kind, String namespace) {
    return indexed(kind, Index.OWNER, "/" + namespace);
  }

  /** Returns the pods of a node; for the empty name, those that have none. */
  public Collection<Tree> podsOn(String node) {
    return indexed(ApiKind.POD, Index.NODE, node);
  }

  /**
   * Returns the objects that refer to a piece of storage: the pods with the key of a claim, the
   * attachments with the name of a volume, or the volumes or nodes with the name of a disk.
   */
  public Collection<Tree> withStorage(ApiKind kind, String name) {
    return indexed(kind, Index.STORAGE, name);
  }

  /** Returns the objects of a namespace that a selector matches. */
  public List<Tree> selected(ApiKind kind, String namespace, Selector selector) {
    return selector.fixedLabels().stream()
        .map(label -> indexed(kind, Index.LABEL, namespace + "/" + label))
        .min(Comparator.comparingInt(Collection::size))
        .orElseGet(() -> in(kind, namespace))
        .stream()
        .filter(object -> selector.matches(object.labels()))
        .toList();
  }

  /** Returns the objects that a filter selects. */
  public Stream<Tree> matching(ObjectFilter filter) {
    ApiKind kind = filter.kind();
    Optional<String> node = filter.required("spec.nodeName");
    Optional<String> name = filter.required("metadata.name");
    Stream<Tree> candidates;
    if (node.isPresent()) {
      candidates = podsOn(node.get()).stream();
    } else if (name.isPresent()
        && kind != ApiKind.CUSTOM
        && kind.isNamespaced() != filter.namespace().isEmpty()) {
      candidates = find(kind, filter.namespace(), name.get()).stream();
    } else {
      candidates =
          (filter.namespace().isEmpty() ? all(kind) : in(kind, filter.namespace())).stream();
    }
    return candidates.filter(filter::matches);
  }

  /**
   * Stores or removes an object.
   *
   * @param object null to remove it
   * @return its previous version; null if there was none
   */
  public Tree put(ApiKind kind, String key, Tree object) {
    OfKind known = own(kind);
    known.listing = null;
    Tree old = object == null ? known.objects.remove(key) : known.objects.put(key, object);
    if (known.sorted != null) {
      known.sorted.compute(key, (_, _) -> object);
    }
    known.indexes.forEach((index, entries) -> reindex(index, entries, key, old, object));
    return old;
  }

  /** Returns a copy of the objects that a filter selects. */
  public List<Tree> list(ObjectFilter filter) {
    if (!filter.equals(ObjectFilter.all(filter.kind()))) {
      return matching(filter).toList();
    }
    OfKind known = of(filter.kind());
    if (known.listing == null) {
      known.listing = new Listing(all(filter.kind()));
    }
    return known.listing;
  }

  /**
   * Replaces all objects of a kind. A result of {@link #list} is copied only when it is read after
   * a change, since each node has all services and endpoints, and few ever read them.
   */
  public void mirror(ApiKind kind, List<Tree> listed) {
    var known = new OfKind();
    known.borrowed = listed instanceof Listing listing ? listing : new Listing(listed);
    kinds.put(kind, known);
  }

  /** Like {@link #put}, without a copy of the objects that it {@link #mirror mirrors}. */
  public void putLater(ApiKind kind, String key, Tree object) {
    OfKind known = kinds.get(kind);
    if (known != null && known.borrowed != null && known.later.size() < known.borrowed.size()) {
      known.later.put(key, object);
    } else {
      put(kind, key, object);
    }
  }

  /**
   * Replaces all objects of a kind with those of another cache, without reading or sorting them.
   */
  public void copy(ApiKind kind, ObjectCache from) {
    var known = new OfKind();
    known.objects.putAll(from.of(kind).objects);
    known.sorted = new TreeMap<>(from.byKey(kind));
    kinds.put(kind, known);
  }

  /** Returns the objects of a kind that another cache lacks, or has in another version. */
  public List<Tree> notIn(ApiKind kind, ObjectCache other) {
    var lacking = new ArrayList<Tree>();
    Map<String, Tree> theirs = other.of(kind).objects;
    of(kind)
        .objects
        .forEach((key, object) -> {
          if (!Tree.same(object, theirs.get(key))) {
            lacking.add(object);
          }
        });
    return lacking;
  }

  /** Removes all objects of a kind. */
  public void clear(ApiKind kind) {
    kinds.remove(kind);
  }

  private Collection<Tree> indexed(ApiKind kind, Index index, String term) {
    OfKind known = of(kind);
    if (!known.indexes.containsKey(index)) {
      var entries = new LinkedHashMap<String, SortedMap<String, Tree>>();
      known.objects.forEach((key, object) -> reindex(index, entries, key, null, object));
      known.indexes.put(index, entries);
    }
    return Collections.unmodifiableCollection(
        known.indexes.get(index).getOrDefault(term, Collections.emptySortedMap()).values());
  }

  private static void reindex(
      Index index,
      Map<String, SortedMap<String, Tree>> entries,
      String key,
      Tree old,
      Tree object) {
    List<String> terms = terms(index, object);
    for (String term : terms(index, old)) {
      if (!terms.contains(term) && entries.containsKey(term)) {
        entries.get(term).remove(key);
        entries.remove(term, Collections.emptySortedMap());
      }
    }
    terms.forEach(term -> entries.computeIfAbsent(term, _ -> new TreeMap<>()).put(key, object));
  }

  private static List<String> terms(Index index, Tree object) {
    if (object == null) {
      return List.of();
    }
    return switch (index) {
      case NAME -> List.of(object.name());
      case NODE -> List.of(Pods.node(object));
      case STORAGE ->
          switch (object.text("kind")) {
            case "Pod" ->
                Pods.claims(object).stream()
                    .map(claim -> object.namespace() + "/" + claim)
                    .toList();
            case "Node" -> AttachableDisk.attachedTo(object);
            case "VolumeAttachment" -> List.of(object.text("spec.source.persistentVolumeName"));
            default -> AttachableDisk.of(object).map(AttachableDisk::name).stream().toList();
          };
      case LABEL ->
          object.labels().keys().stream()
              .map(key -> object.namespace() + "/" + key + "=" + object.labels().value(key))
              .toList();
      case OWNER -> {
        var terms = new ArrayList<String>(2);
        object.trees(Owners.PATH).forEach(reference -> terms.add(reference.text("uid")));
        if (Owners.controller(object).isEmpty()) {
          terms.add("/" + object.namespace());
        }
        yield terms;
      }
    };
  }
}
