/** What a rolling update reads from the API, and what anybody may do to a run from outside. */
@NullMarked
package io.drover.platform.update;

import org.jspecify.annotations.NullMarked;
