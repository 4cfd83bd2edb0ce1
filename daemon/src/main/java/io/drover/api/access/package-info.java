/**
 * Authorizes gRPC calls, and serves certificates and join tokens.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>What is the next stage of a CA's replacement? {@link AuthorityReplacement}.
 *       {@link io.drover.tls.AuthorityChange AuthorityChange} changes a node's files.
 *   <li>Which credentials are reported as expiring? {@link ExpiringCredentials}.
 *   <li>Who may make a call? {@link Authorization}, by the roles in {@link MethodRoles}.
 *   <li>Who may log in to the page? {@link LoginLinks} decides who gets a link, {@link Directory} who somebody is, and
 *       {@link Logins} whether a login holds.
 *   <li>Is a certificate issued, or a host admitted? {@link AccessServer}, and {@link Invitations} for a join token.
 *   <li>Which certificates does a request revoke? {@link Revocations}.
 * </ul>
 */
@NullMarked
package io.drover.api.access;

import org.jspecify.annotations.NullMarked;
