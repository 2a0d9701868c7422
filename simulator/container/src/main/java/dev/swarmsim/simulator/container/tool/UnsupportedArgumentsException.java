package dev.swarmsim.simulator.container.tool;

/** Thrown for arguments that the real program may accept, but its model does not. */
public final class UnsupportedArgumentsException extends RuntimeException {
  UnsupportedArgumentsException(String argument) {
    super(argument, null, false, false);
  }
}
