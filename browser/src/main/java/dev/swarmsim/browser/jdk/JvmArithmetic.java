package dev.swarmsim.browser.jdk;

import org.teavm.jso.JSBody;

/** The JVM's arithmetic where JavaScript's differs, and JavaScript's conversions of doubles. */
public final class JvmArithmetic {
  private JvmArithmetic() {}

  static int toInt(double value) {
    return value >= 0x1p31 ? Integer.MAX_VALUE : value <= -0x1p31 ? Integer.MIN_VALUE : (int) value;
  }

  static long toLong(double value) {
    if (value > -0x1p63 && value < 0x1p63) {
      return (long) value;
    }
    return value > 0 ? Long.MAX_VALUE : value < 0 ? Long.MIN_VALUE : 0;
  }

  static void checkDivisor(int divisor) {
    if (divisor == 0) {
      throw new ArithmeticException("/ by zero");
    }
  }

  static void checkDivisor(long divisor) {
    checkDivisor(divisor == 0 ? 0 : 1);
  }

  static float toFloat(float unrounded) {
    return fround(unrounded);
  }

  @JSBody(params = "x", script = "return Math.fround(x);")
  private static native float fround(float x);

  @JSBody(params = "x", script = "return x.toExponential();")
  static native String toExponential(double x);

  @JSBody(params = "x", script = "return x.toString();")
  static native String toPlain(double x);

  @JSBody(params = "text", script = "return parseFloat(text);")
  static native double parseFloat(String text);

  @JSBody(
      params = "text",
      script =
          "return"
              + " /^[+-]?(NaN|Infinity|(\\d+(\\.\\d*)?|\\.\\d+)([eE][+-]?\\d+)?[fFdD]?)$/.test(text);")
  static native boolean isDecimal(String text);
}
