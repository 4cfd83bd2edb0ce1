/** This node's events: numbered, stored on its local disk and delivered to followers. */
@NullMarked
package io.drover.api.events;

import org.jspecify.annotations.NullMarked;
