/** The files in a node's data folder, including those shared by its agent and guard. */
@NullMarked
package io.drover.disk;

import org.jspecify.annotations.NullMarked;
