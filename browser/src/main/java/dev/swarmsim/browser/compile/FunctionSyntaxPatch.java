package dev.swarmsim.browser.compile;

import org.teavm.model.MethodReference;

/** Writes methods with the keyword {@code function}, which Chromium parses faster than arrows. */
@Patch("org.teavm.backend.javascript.rendering.RenderingContext")
final class FunctionSyntaxPatch {
  public boolean isForcedFunction(MethodReference method) {
    return true;
  }
}
