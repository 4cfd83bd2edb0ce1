/** Backups of what operators have told a cluster. */
@NullMarked
package io.drover.api.backup;

import org.jspecify.annotations.NullMarked;
