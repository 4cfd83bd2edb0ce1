/** What anybody may do to a maintenance run from outside the process that works through it. */
@NullMarked
package io.drover.api.maintenance;

import org.jspecify.annotations.NullMarked;
