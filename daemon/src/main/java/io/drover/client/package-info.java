/** Finds a responsive agent for a command, and switches agents as the cluster changes. */
@NullMarked
package io.drover.client;

import org.jspecify.annotations.NullMarked;
