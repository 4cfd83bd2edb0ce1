package io.drover.runtime.ensemble;

import io.drover.cli.setup.LeaveMarks;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.model.NodeId;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.platform.files.PrivateFiles;
import io.drover.zookeeper.ensemble.ServerOffers;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent's side of {@code node leave --for-good}. Methods block.
 *
 * @param end stops the agent cleanly
 */
public record SelfEviction(LeaveMarks marks, NodeId node, RecordStore records, Runnable end) {
    private static final Logger LOG = LoggerFactory.getLogger(SelfEviction.class);

    /** Returns whether the node is to leave. Resuming it calls that off, because it may get VMs again. */
    boolean isAsked() throws IOException {
        if (!Files.exists(marks.leaving())) {
            return false;
        }
        Optional<NodeRecord> own = ServerOffers.read(RecordKey.of(node), records);
        if (own.filter(found -> !found.witness() && found.mode() == NodeMode.ACTIVE)
                .isPresent()) {
            LOG.info("node {}: stays, because it was resumed", node);
            Files.deleteIfExists(marks.leaving());
            return false;
        }
        return own.isPresent();
    }

    void finish() throws IOException {
        PrivateFiles.write(marks.left(), "");
        LOG.info("node {}: is evicted", node);
        end.run();
    }
}
