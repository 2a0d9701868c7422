/**
 * Who may do what: roles and bindings, impersonation, and the tokens of service accounts.
 *
 * <p>Start with {@link Authorizer}, which decides whether an {@link ApiUser} has an {@link Access}.
 * {@link Tokens} issues and checks tokens, {@link Reviews} answers the kinds that ask about access,
 * and {@link DefaultRoles} are the roles that every cluster has.
 *
 * <p>This is a model of permissions and no protection: a client without a token is an
 * administrator, as are the cluster's own components.
 */
package dev.swarmsim.kubernetes.access;
