package dev.swarmsim.simulator.container.tool;

import java.util.Optional;

/** Thrown for arguments that the real program may accept, but its model does not. */
public final class UnsupportedArgumentsException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final String option;

  UnsupportedArgumentsException(String argument) {
    this(argument, "");
  }

  private UnsupportedArgumentsException(String argument, String option) {
    super(argument + " is not supported");
    this.option = option;
  }

  /** Creates the exception for an option, which {@link RealOptions} may know to be invented. */
  public static UnsupportedArgumentsException ofOption(String option) {
    return new UnsupportedArgumentsException("the option " + option.split("=", 2)[0], option);
  }

  /** Returns the option that was not understood, if that is the cause. */
  public Optional<String> option() {
    return Optional.of(option).filter(name -> !name.isEmpty());
  }
}
