package dev.swarmsim.simulator.base.template;

/** A syntax or execution error in a template, with Go's message. */
public final class TemplateException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean unknownField;

  private TemplateException(String message, boolean unknownField) {
    super(message);
    this.unknownField = unknownField;
  }

  static TemplateException of(String message) {
    return new TemplateException("template: :" + message, false);
  }

  static TemplateException unknownField(String message) {
    return new TemplateException("template: :" + message, true);
  }

  /** Returns the message for a named template. */
  public String messageAbout(String name) {
    return getMessage()
        .replaceFirst("^template: :", "template: " + name + ":")
        .replaceFirst("executing \"\"", "executing \"" + name + "\"");
  }

  /** Returns whether the template uses a field that the data's type does not have. */
  public boolean isUnknownField() {
    return unknownField;
  }
}
