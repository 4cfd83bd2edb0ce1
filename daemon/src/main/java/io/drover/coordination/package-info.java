/**
 * The port to the coordination service: versioned records, leadership and membership. Adapters are in subpackages.
 *
 * <p>Nothing here makes decisions. Watches and connection events are prompts to read again, never facts.
 */
@NullMarked
package io.drover.coordination;

import org.jspecify.annotations.NullMarked;
