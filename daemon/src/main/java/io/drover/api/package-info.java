/** The external interface: gRPC services, HTTP pages, JSON and events. */
@NullMarked
package io.drover.api;

import org.jspecify.annotations.NullMarked;
