/** Commands for rules, racks, capacity and balancing. */
@NullMarked
package io.drover.cli.placement;

import org.jspecify.annotations.NullMarked;
