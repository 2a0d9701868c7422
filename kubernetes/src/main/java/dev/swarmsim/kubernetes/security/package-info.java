/**
 * Pod Security admission.
 *
 * <p>{@link PodSecurity} applies the labels of a namespace to a write, {@link SecurityLevel} is
 * what one label demands, and {@link PodStandards} has the rules of the levels. There is no audit
 * log.
 */
package dev.swarmsim.kubernetes.security;
