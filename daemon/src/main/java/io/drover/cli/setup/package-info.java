/** Turns a host into a node: finds out what it has, writes its files and starts its agent. */
@NullMarked
package io.drover.cli.setup;

import org.jspecify.annotations.NullMarked;
