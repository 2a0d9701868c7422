package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonView;

/** Parses the requests that create and start an exec. */
public final class ExecJson {
  private static final GoType CREATE =
      GoType.struct(
          "types.ExecConfig",
          GoType.STRING.as("User"),
          GoType.BOOL.as("Privileged"),
          GoType.BOOL.as("Tty"),
          GoType.BOOL.as("AttachStdin"),
          GoType.BOOL.as("AttachStderr"),
          GoType.BOOL.as("AttachStdout"),
          GoType.STRING.as("DetachKeys"),
          GoType.STRINGS.as("Env"),
          GoType.STRING.as("WorkingDir"),
          GoType.WORDS.as("Cmd"));

  private static final GoType START =
      GoType.struct("types.ExecStartCheck", GoType.BOOL.as("Detach"), GoType.BOOL.as("Tty"));

  private ExecJson() {}

  /**
   * Parses the body of {@code POST /containers/ID/exec}.
   *
   * @throws JsonException if a field has the wrong type
   */
  public static JsonView create(Object body) {
    return new JsonView(CREATE.read(body));
  }

  /**
   * Parses the body of {@code POST /exec/ID/start}.
   *
   * @throws JsonException if a field has the wrong type
   */
  public static JsonView start(Object body) {
    return new JsonView(START.read(body));
  }
}
