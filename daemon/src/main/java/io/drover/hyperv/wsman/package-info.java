/**
 * A WS-Management client for Windows management objects (CIM). {@link io.drover.hyperv.wsman.CimSession} is the interface, and
 * {@link io.drover.hyperv.wsman.WsmanSession} implements it over HTTP. This package knows nothing about hypervisors, clusters
 * or Drover.
 */
@NullMarked
package io.drover.hyperv.wsman;

import org.jspecify.annotations.NullMarked;
