/**
 * The guard enforces the end of a node's lease on its guests when the agent does not. It knows nothing about the
 * cluster and only acts on the deadlines it is given. On a host it is a separate process.
 */
@NullMarked
package io.drover.node.guard;

import org.jspecify.annotations.NullMarked;
