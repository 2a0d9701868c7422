package dev.swarmsim.simulator.engine.json;

import com.google.protobuf.Message;
import dev.swarmsim.scheduler.model.Privileges;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.json.Shape.Part;

/** JSON mapping of container privileges. */
final class PrivilegeShapes {
  private static final Shape CREDENTIALS =
      Shape.of(
          "CredentialSpec",
          Privileges.CredentialSpec.getDefaultInstance(),
          ScalarParts.textAlways("Config", "config_id"),
          ScalarParts.textAlways("File", "file"),
          ScalarParts.textAlways("Registry", "registry"));

  private static final Shape SELINUX =
      Shape.of(
          "SELinuxContext",
          Privileges.SelinuxContext.getDefaultInstance(),
          ScalarParts.flagAlways("Disable", "disable"),
          ScalarParts.textAlways("User", "user"),
          ScalarParts.textAlways("Role", "role"),
          ScalarParts.textAlways("Type", "type"),
          ScalarParts.textAlways("Level", "level"));

  private static final Shape MODE_OF_SECCOMP =
      Shape.of(
          "SeccompOpts",
          Privileges.getDefaultInstance(),
          ScalarParts.text("Mode", "seccomp_mode"),
          ScalarParts.bytes("Profile", "seccomp_profile"));

  private static final Shape MODE_OF_APPARMOR =
      Shape.of(
          "AppArmorOpts",
          Privileges.getDefaultInstance(),
          ScalarParts.text("Mode", "apparmor_mode"));

  static final Shape PRIVILEGES =
      Shape.of(
          "Privileges",
          Privileges.getDefaultInstance(),
          orNull("CredentialSpec", "credential_spec", CREDENTIALS),
          orNull("SELinuxContext", "selinux_context", SELINUX),
          inlineIfAny("Seccomp", MODE_OF_SECCOMP),
          inlineIfAny("AppArmor", MODE_OF_APPARMOR),
          ScalarParts.flag("NoNewPrivileges", "no_new_privileges"));

  private PrivilegeShapes() {}

  /** An object, written as null if unset. */
  private static Part orNull(String name, String field, Shape shape) {
    Part filled = NestedParts.object(name, field, shape);
    return new Part() {
      @Override
      public void write(Message from, JsonObject to) {
        to.put(name, null);
        filled.write(from, to);
      }

      @Override
      public void read(JsonFields from, Message.Builder to) {
        filled.read(from, to);
      }
    };
  }

  /** A nested JSON object whose fields are inlined in the message; omitted if empty. */
  private static Part inlineIfAny(String name, Shape shape) {
    return new Part() {
      @Override
      public void write(Message from, JsonObject to) {
        to.putIfAny(name, shape.write(from));
      }

      @Override
      public void read(JsonFields from, Message.Builder to) {
        from.object(name, shape.struct()).ifPresent(inner -> shape.readInto(inner, to));
      }
    };
  }
}
