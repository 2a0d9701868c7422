package dev.swarmsim.browser.compile;

import java.io.IOException;

/**
 * Generates or edits bytecode before the patches are applied. The build finds every implementation
 * in this module, and calls its public constructor without parameters.
 */
public interface ClassRewrite {
  void apply(Patcher patcher) throws IOException;
}
