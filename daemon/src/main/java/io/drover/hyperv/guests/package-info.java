/** Reads and changes the VMs of one host: their state, power, settings and registration. */
@NullMarked
package io.drover.hyperv.guests;

import org.jspecify.annotations.NullMarked;
