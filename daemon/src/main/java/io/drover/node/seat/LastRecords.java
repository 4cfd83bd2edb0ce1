package io.drover.node.seat;

import io.drover.coordination.RecordStore;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Consumer;

/** Follows the records as a coordinator does, for a node that has to answer without one. Runs on the node's loop. */
public final class LastRecords {
    /** Several nodes follow, and nothing is decided from their copies. */
    private static final Duration FULL_READ = Duration.ofMinutes(5);

    private final RecordMirror mirror;
    private final Consumer<ClusterView> listener;
    private boolean isFollowing;

    /** Takes the receiver of a view without reports, which is called after each change. */
    public LastRecords(Loop loop, RecordStore store, Log log, Consumer<ClusterView> listener) {
        this.listener = listener;
        this.mirror = new RecordMirror(loop, store, log, FULL_READ, this::changed, why -> log.detail(() -> why));
    }

    /** Begins or ends following. */
    public void follow(boolean isWanted) {
        if (isWanted && !isFollowing) {
            mirror.start();
        } else if (!isWanted && isFollowing) {
            mirror.stop();
        }
        isFollowing = isWanted;
    }

    /** Returns whether the last view is as new as ZooKeeper's last answer. */
    public boolean isCurrent() {
        return mirror.isLoaded();
    }

    private void changed() {
        if (mirror.isLoaded()) {
            listener.accept(mirror.records().view(0, Instant.EPOCH, Instant.EPOCH, Map.of()));
        }
    }
}
