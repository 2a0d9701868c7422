/**
 * Both ends of the registry protocol (OCI distribution specification, with the responses of
 * distribution 2.8).
 *
 * <p>{@link RegistryServer} turns a {@link RegistryRequest} into a {@link RegistryResponse}. It has
 * no state but the files of its {@link RegistryStorage}; {@link BlobUploads} adds to them, and
 * {@link Htpasswd} checks logins. {@link RegistryClient} sends a daemon's requests and verifies
 * what it receives, and {@link ImagePush} paces them in virtual time.
 *
 * <p>Which container is at an address is decided in the world. There is no TLS and no token
 * authentication.
 */
package dev.swarmsim.simulator.engine.registry;
