/** Pure logic for VM placement, with an independent plan checker. */
@NullMarked
package io.drover.engine.placement;

import org.jspecify.annotations.NullMarked;
