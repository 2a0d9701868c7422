/**
 * The four ways to change a part of an object.
 *
 * <p>{@link JsonPatch} is RFC 6902. {@link MergePatch} is RFC 7386, and with a schema Kubernetes'
 * strategic merge. {@link FieldManagers} is server-side apply, on the sets of {@link FieldSet}.
 *
 * <p>Results are not validated here.
 */
package dev.swarmsim.kubernetes.patch;
