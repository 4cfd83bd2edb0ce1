/** What the agent and the command both do with protobuf messages. */
@NullMarked
package io.drover.platform.messages;

import org.jspecify.annotations.NullMarked;
