/**
 * The web page, the HTTP API, and the pages for monitoring and load balancers. The JDK's HTTP server serves them on a
 * separate port.
 */
@NullMarked
package io.drover.api.http;

import org.jspecify.annotations.NullMarked;
