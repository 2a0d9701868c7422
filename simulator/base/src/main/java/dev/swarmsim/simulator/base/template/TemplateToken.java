package dev.swarmsim.simulator.base.template;

/**
 * A token of an action.
 *
 * @param text the source text
 * @param value the value of a literal
 * @param at the offset in the template
 */
record TemplateToken(Kind kind, String text, Object value, int at) {
  enum Kind {
    /** {@code .Name}, including the dot. */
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
