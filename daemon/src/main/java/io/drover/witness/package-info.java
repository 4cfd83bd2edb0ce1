/** The adapter for a witness, a machine without a hypervisor. */
@NullMarked
package io.drover.witness;

import org.jspecify.annotations.NullMarked;
