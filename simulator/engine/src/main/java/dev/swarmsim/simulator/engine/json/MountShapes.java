package dev.swarmsim.simulator.engine.json;

import com.google.protobuf.Message;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.List;

/** JSON mapping of mounts. */
final class MountShapes {
  private static final Shape BIND =
      Shape.of(
          "BindOptions",
          Mount.BindOptions.getDefaultInstance(),
          ScalarParts.text("Propagation", "propagation"),
          ScalarParts.flag("NonRecursive", "non_recursive"),
          ScalarParts.flag("CreateMountpoint", "create_mountpoint"),
          ScalarParts.flag("ReadOnlyNonRecursive", "read_only_non_recursive"),
          ScalarParts.flag("ReadOnlyForceRecursive", "read_only_force_recursive"));

  private static final Shape VOLUME =
      Shape.of(
          "VolumeOptions",
          Mount.VolumeOptions.getDefaultInstance(),
          ScalarParts.flag("NoCopy", "no_copy"),
          NestedParts.map("Labels", "labels"),
          ScalarParts.text("Subpath", "subpath"),
          NestedParts.object("DriverConfig", "driver", CommonShapes.DRIVER));

  private static final Shape TMPFS =
      Shape.of(
          "TmpfsOptions",
          Mount.TmpfsOptions.getDefaultInstance(),
          ScalarParts.number("SizeBytes", "size_bytes", "int64"),
          ScalarParts.number("Mode", "mode", "fs.FileMode"),
          tmpfsOptions());

  static final Shape MOUNT =
      Shape.of(
          "Mount",
          Mount.getDefaultInstance(),
          EnumParts.anyCaseWord("Type", "type", "invalid MountType: \"%s\""),
          ScalarParts.text("Source", "source"),
          ScalarParts.text("Target", "target"),
          ScalarParts.flag("ReadOnly", "read_only"),
          ScalarParts.text("Consistency", "consistency"),
          NestedParts.object("BindOptions", "bind", BIND),
          NestedParts.object("VolumeOptions", "volume", VOLUME),
          NestedParts.object("TmpfsOptions", "tmpfs", TMPFS));

  private MountShapes() {}

  /** Mount options, each a list of a name and perhaps a value. */
  private static Shape.Part tmpfsOptions() {
    return new Shape.Part() {
      @Override
      public void write(Message from, JsonObject to) {
        List<String> options = ((Mount.TmpfsOptions) from).getOptionsList();
        to.putIfAny(
            "Options", options.stream().map(option -> List.of(option.split("=", 2))).toList());
      }

      @Override
      public void read(JsonFields from, Message.Builder to) {
        for (List<String> option : from.textLists("Options")) {
          ((Mount.TmpfsOptions.Builder) to).addOptions(String.join("=", option));
        }
      }
    };
  }
}
