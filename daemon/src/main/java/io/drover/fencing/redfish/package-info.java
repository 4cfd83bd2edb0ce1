/**
 * Fencing through Redfish. Uses HTTPS to an authenticated baseboard controller, opens a session for each request, and
 * acts on a system only after checking its identity.
 */
@NullMarked
package io.drover.fencing.redfish;

import org.jspecify.annotations.NullMarked;
