package dev.swarmsim.browser.compile;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;

/** TeaVM copies the names of all reachable classes for each class, which takes quadratic time. */
@Patch("org.teavm.common.CachedFunction")
final class KeySnapshotPatch {
  Map<Object, Object> cache;
  private Collection<Object> snapshot;

  native Collection<Object> originalGetCachedPreimages();

  native void originalInvalidate(Object key);

  public Collection<Object> getCachedPreimages() {
    if (snapshot == null || snapshot.size() != cache.size()) {
      snapshot = Collections.unmodifiableCollection(originalGetCachedPreimages());
    }
    return snapshot;
  }

  public void invalidate(Object key) {
    snapshot = null;
    originalInvalidate(key);
  }
}
