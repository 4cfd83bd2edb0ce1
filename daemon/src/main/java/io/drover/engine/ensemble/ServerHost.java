package io.drover.engine.ensemble;

import io.drover.model.NodeId;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import java.time.Duration;
import java.util.Optional;

/**
 * What the records say about the node behind a server.
 *
 * @param incarnation tells one absence from the next
 * @param replaceAfter how long the node may be down before its server is replaced
 * @param node empty if the server is never moved
 */
public record ServerHost(Standing standing, long incarnation, Duration replaceAfter, Optional<NodeId> node) {
    public static final ServerHost UNCERTAIN = new ServerHost(Standing.UNCERTAIN, 0, Duration.ZERO, Optional.empty());
    public static final ServerHost RETIRED = new ServerHost(Standing.RETIRED, 0, Duration.ZERO, Optional.empty());

    /** Whether a server may join or must leave. */
    public enum Standing {
        /** It may join. */
        READY,
        /** It stays as it is: its node is stopping or being fenced, or manages the server itself. */
        UNCERTAIN,
        /** Its node is fenced, or has recorded that it stopped. */
        DOWN,
        /** Its node was removed, or has given the server up. */
        RETIRED
    }

    public static ServerHost of(NodeRecord node, Duration replaceAfter) {
        boolean isStopping = node.expectedBack().isPresent() || node.mode() == NodeMode.LEAVING;
        Standing standing = switch (node.fencing()) {
            case CLEAR -> isStopping ? Standing.UNCERTAIN : Standing.READY;
            case FENCING -> Standing.UNCERTAIN;
            case FENCED, LEFT -> Standing.DOWN;
        };
        return new ServerHost(standing, node.incarnation(), replaceAfter, Optional.of(node.id()));
    }
}
