package dev.swarmsim.seeds;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/** Prints the name of a failed case, such as its seed. Maven reports only its position. */
public final class FailedCaseName implements TestWatcher {
  @Override
  public void testFailed(ExtensionContext context, Throwable cause) {
    if (context.getUniqueId().contains("test-template-invocation")) {
      System.out.println("the failed case: " + context.getDisplayName());
    }
  }
}
