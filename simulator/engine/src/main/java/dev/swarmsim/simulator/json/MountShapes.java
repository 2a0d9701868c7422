package dev.swarmsim.simulator.json;

import dev.swarmsim.scheduler.model.Mount;

/** JSON mapping of mounts. */
final class MountShapes {
  private static final Shape BIND =
      Shape.of(
          "BindOptions",
          Mount.BindOptions.getDefaultInstance(),
          ScalarParts.text("Propagation", "propagation"),
          ScalarParts.flag("NonRecursive", "non_recursive"),
          ScalarParts.flag("CreateMountpoint", "create_mountpoint"));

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
          ScalarParts.number("Mode", "mode", "uint32"));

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
}
