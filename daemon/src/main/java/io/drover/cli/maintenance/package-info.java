/** Commands for rolling updates. */
@NullMarked
package io.drover.cli.maintenance;

import org.jspecify.annotations.NullMarked;
