/** Pure logic for the guard, which fences a node's guests at lease expiry if the agent fails to. */
@NullMarked
package io.drover.engine.guard;

import org.jspecify.annotations.NullMarked;
