/**
 * A WS-Management client for Windows management objects (CIM). {@link io.drover.wsman.CimSession} is the interface, and
 * {@link io.drover.wsman.WsmanSession} implements it over HTTP. This package knows nothing about hypervisors, clusters
 * or Drover.
 */
@NullMarked
package io.drover.wsman;

import org.jspecify.annotations.NullMarked;
