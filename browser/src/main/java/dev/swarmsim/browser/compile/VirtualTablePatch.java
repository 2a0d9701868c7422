package dev.swarmsim.browser.compile;

import org.teavm.model.MethodReference;

/**
 * TeaVM lists constructors and the bodies of lambdas as virtual methods, but calls them directly.
 * They are over a quarter of the entries that a browser has to load.
 */
@Patch("org.teavm.backend.javascript.rendering.Renderer")
final class VirtualTablePatch {
  native boolean originalIsVirtual(MethodReference method);

  boolean isVirtual(MethodReference method) {
    String name = method.getName();
    return !name.equals("<init>") && !name.startsWith("lambda$") && originalIsVirtual(method);
  }
}
