package dev.swarmsim.browser.compile;

import org.teavm.ast.BinaryOperation;
import org.teavm.backend.javascript.codegen.SourceWriter;
import org.teavm.backend.javascript.rendering.Precedence;

/** Changes the JavaScript that TeaVM writes for expressions. */
final class RenderingPatches {
  private RenderingPatches() {}

  /** Writes constants as BigInt literals. TeaVM computes them again at each use. */
  @Patch("org.teavm.backend.javascript.rendering.RenderingContext")
  static class LongLiterals {
    native void originalConstantToString(SourceWriter writer, Object constant);

    public void constantToString(SourceWriter writer, Object constant) {
      if (constant instanceof Long value) {
        writer.append(value < 0 ? "(" + value + "n)" : value + "n");
      } else {
        originalConstantToString(writer, constant);
      }
    }
  }

  /**
   * For doubles, TeaVM drops the parentheses of {@code a * (b / c)}, {@code a + (b + c)} and {@code
   * a % (b * c)}.
   */
  @Patch("org.teavm.backend.javascript.rendering.StatementRenderer")
  static class RightOperands {
    Precedence precedence;

    native void originalVisitBinary(
        BinaryOperation operation, String symbol, Runnable left, Runnable right);

    void visitBinary(BinaryOperation operation, String symbol, Runnable left, Runnable right) {
      Runnable grouped =
          () -> {
            precedence = Precedence.UNARY;
            right.run();
          };
      originalVisitBinary(operation, symbol, left, "+*%".contains(symbol) ? grouped : right);
    }
  }
}
