/** Rolling updates: the coordinator's part, and that of each host. */
@NullMarked
package io.drover.node.update;

import org.jspecify.annotations.NullMarked;
