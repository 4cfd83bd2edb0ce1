/** Authorizes gRPC calls, and serves certificates and join tokens. */
@NullMarked
package io.drover.api.access;

import org.jspecify.annotations.NullMarked;
