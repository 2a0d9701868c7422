/**
 * Custom resources: {@link dev.swarmsim.kubernetes.custom.CustomType} is one served version of a
 * definition, and its OpenAPI schema prunes, defaults and validates objects.
 *
 * <p>All of them are stored as the one kind {@code CUSTOM}. Rules in CEL and conversion webhooks
 * are not simulated.
 */
package dev.swarmsim.kubernetes.custom;
