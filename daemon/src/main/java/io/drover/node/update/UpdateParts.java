package io.drover.node.update;

import java.util.Optional;

/**
 * What a node needs to take part in rolling updates.
 *
 * @param tasks runs this host's update and reboot commands; without them, rolling updates leave the host out
 * @param answers answers the questions of this host's turns
 * @param leader reaches the other hosts while this node coordinates
 */
public record UpdateParts(Optional<HostTasks> tasks, HostAnswers answers, RollingUpdateLeader.Ports leader) {}
