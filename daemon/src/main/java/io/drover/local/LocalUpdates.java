package io.drover.local;

import java.util.Optional;

/**
 * The shell commands with which a rolling update updates and reboots a host of a local cluster. Each gets the node's
 * name in {@code DROVER_NODE}.
 */
public record LocalUpdates(String update, String reboot, Optional<String> check) {}
