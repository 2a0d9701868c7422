package dev.swarmsim.browser.libraries;

/**
 * Takes the place of {@link java.lang.reflect.Method} in protobuf. {@link AccessorGenerator} writes
 * the subclass, which numbers the message classes and their methods.
 */
public abstract class MessageAccessor {
  private final Class<?> owner;
  private final String key;
  private int typeNumber;
  private int methodNumber = -1;

  protected MessageAccessor(Class<?> owner, String name, Class<?>[] parameters) {
    this.owner = owner;
    this.key = name + parameters.length;
  }

  /** Returns the class of a number, or null after the last one. */
  protected abstract Object type(int type);

  /** Returns the name and parameter count of each method of a class, separated by blanks. */
  protected abstract Object keys(int type);

  /** Calls a method. Without a receiver, a getter returns the class of its result. */
  protected abstract Object call(int type, int method, Object receiver, Object[] arguments);

  /** Returns the class of a getter's result. */
  public final Class<?> getReturnType() {
    return (Class<?>) invoke(null, new Object[0]);
  }

  /**
   * Calls the method. Protobuf creates many accessors that it never calls, so it is looked up only
   * now.
   */
  public final Object invoke(Object receiver, Object[] arguments) {
    if (methodNumber < 0) {
      lookUp();
    }
    return call(typeNumber, methodNumber, receiver, arguments);
  }

  private void lookUp() {
    while (type(typeNumber) != null && !owner.equals(type(typeNumber))) {
      typeNumber++;
    }
    if (keys(typeNumber) instanceof String keys) {
      int start = (" " + keys + " ").indexOf(" " + key + " ");
      for (int at = 0; at <= start; at++) {
        if (at == start || keys.charAt(at) == ' ') {
          methodNumber++;
        }
      }
    }
    if (methodNumber < 0) {
      throw new UnsupportedOperationException(
          "AccessorGenerator omits " + owner.getName() + "." + key);
    }
  }
}
