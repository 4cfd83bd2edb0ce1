/** Finds a responsive agent for a command, and switches agents as the cluster changes. */
@NullMarked
package io.drover.cli.client;

import org.jspecify.annotations.NullMarked;
