package dev.swarmsim.simulator.template;

/**
 * A word of an action.
 *
 * @param text as it was written
 * @param value what a text or number stands for
 * @param at where it begins in the template
 */
record TemplateToken(Kind kind, String text, Object value, int at) {
  enum Kind {
    /** {@code .Name}; the dot belongs to it. */
    FIELD,
    DOT,
    VARIABLE,
    WORD,
    LITERAL,
    /** {@code ( ) | , := =}. */
    SIGN,
    BLANK,
    END
  }

  boolean is(String sign) {
    return (kind == Kind.SIGN || kind == Kind.WORD) && text.equals(sign);
  }
}
