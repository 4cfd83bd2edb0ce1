/**
 * The agent's pages for people, monitoring and load balancers. They are read-only and unauthenticated, and the JDK's
 * HTTP server serves them on a separate port.
 */
@NullMarked
package io.drover.api.http;

import org.jspecify.annotations.NullMarked;
