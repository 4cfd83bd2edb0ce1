/** Commands for rolling updates. */
@NullMarked
package io.drover.cli.update;

import org.jspecify.annotations.NullMarked;
