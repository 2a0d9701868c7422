package dev.swarmsim.browser.libraries;

import dev.swarmsim.browser.compile.Cut;
import dev.swarmsim.browser.compile.Patch;

/** TeaVM calls JavaScript's functions, whose last bit can differ between browsers. */
@Patch("java.lang.StrictMath")
@Cut(
    type = "java.lang.StrictMath",
    methods = "a?(sin|cos|tan)[h2]?|pow|log10|expm1|cbrt|hypot",
    reason = "add it to PortableMath")
final class StrictMathPatch {
  private StrictMathPatch() {}

  public static double log(double x) {
    return PortableMath.log(x);
  }

  public static double log1p(double x) {
    return PortableMath.log1p(x);
  }

  public static double exp(double x) {
    return PortableMath.exp(x);
  }
}
