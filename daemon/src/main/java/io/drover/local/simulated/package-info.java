/**
 * Simulated guests for machines without a hypervisor. Their entire state lives in a folder shared by the machine's
 * simulated hosts, so they survive their agents and can move between them.
 */
@NullMarked
package io.drover.local.simulated;

import org.jspecify.annotations.NullMarked;
