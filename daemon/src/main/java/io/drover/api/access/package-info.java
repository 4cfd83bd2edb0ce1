/**
 * Authorizes gRPC calls, and serves certificates and join tokens.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>What is the next stage of a CA's replacement? {@link AuthorityReplacement}.
 *       {@link io.drover.tls.AuthorityChange AuthorityChange} changes a node's files.
 *   <li>Which credentials are reported as expiring? {@link ExpiringCredentials}.
 * </ul>
 */
@NullMarked
package io.drover.api.access;

import org.jspecify.annotations.NullMarked;
