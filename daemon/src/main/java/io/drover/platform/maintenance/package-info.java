/** What a maintenance run reads from the API, and what anybody may do to a run from outside. */
@NullMarked
package io.drover.platform.maintenance;

import org.jspecify.annotations.NullMarked;
