/** Commands that create, configure and recover the whole cluster. */
@NullMarked
package io.drover.cli.cluster;

import org.jspecify.annotations.NullMarked;
