/** Commands that report the cluster's state and history. */
@NullMarked
package io.drover.cli.status;

import org.jspecify.annotations.NullMarked;
