/**
 * gRPC between agents: the shared channels and the migration streams. The engine makes the decisions, and this package
 * only carries them.
 */
@NullMarked
package io.drover.transport;

import org.jspecify.annotations.NullMarked;
