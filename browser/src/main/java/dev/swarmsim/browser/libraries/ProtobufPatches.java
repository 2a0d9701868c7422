package dev.swarmsim.browser.libraries;

import dev.swarmsim.browser.compile.Cut;

/** Removes protobuf's use of raw memory and of classes that it finds by name. */
@Cut(
    type = "com.google.protobuf.UnsafeUtil",
    methods = "(?!has|<).*",
    reason = "there is no raw memory")
@Cut(
    type = "com.google.protobuf.UnsafeUtil",
    methods = {"<clinit>", "has.*"},
    reason = "without raw memory, protobuf uses arrays",
    returnsDefault = true)
@Cut(
    type = "com.google.protobuf.Android",
    methods = "getClassForName",
    reason = "Android's classes are absent",
    returnsDefault = true)
@Cut(
    type = "com.google.protobuf.ExtensionRegistryFactory",
    methods = {"reflectExtensionRegistry", "invokeSubclassFactory"},
    reason = "our messages have no extensions, so the lite registry is enough",
    returnsDefault = true)
@Cut(
    type = "com.google.protobuf.Protobuf",
    methods = "registerSchema",
    reason = "only lite messages have schemas")
final class ProtobufPatches {
  private ProtobufPatches() {}
}
