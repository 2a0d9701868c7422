/**
 * The kinds of the API, and what follows from their fields alone.
 *
 * <p>{@link ApiKind} has a row for each kind, and {@link SchemaTable} all their fields. {@link
 * ApiView} has the second versions of two kinds. {@link TreeDecoder} and {@link ProtobufDecoder}
 * read requests into the normal form, {@link TreeEncoder} writes responses, and {@link OpenApi}
 * describes both to clients.
 *
 * <p>Defaults and validation are in {@code rules}.
 */
package dev.swarmsim.kubernetes.schema;
