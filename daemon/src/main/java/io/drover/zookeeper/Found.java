package io.drover.zookeeper;

import io.drover.coordination.RecordKind;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.data.Stat;

/**
 * The stored state of a node.
 *
 * @param node the node record
 * @param live the node's announcement
 * @param announcements number of changes to the announcements folder. Every join announces its node, so this grows with
 *     each incarnation of any node and is at least as high as all of them
 * @param nodes number of node records
 */
record Found(Optional<Stored> node, Optional<Stored> live, long announcements, int nodes) {
    static CompletableFuture<Found> read(AsyncClient client, PathLayout layout, String node, String live) {
        CompletableFuture<Optional<Stored>> nodeRead = client.get(node);
        CompletableFuture<Optional<Stored>> liveRead = client.get(live);
        // Read after the node record, so that if the record is missing, the count covers all its past incarnations.
        CompletableFuture<Optional<Stat>> folderRead = client.exists(layout.folder(RecordKind.LIVE));
        CompletableFuture<Optional<Stat>> nodesRead = client.exists(layout.folder(RecordKind.NODES));
        return CompletableFuture.allOf(nodeRead, liveRead, folderRead, nodesRead)
                .thenApply(done -> new Found(
                        nodeRead.join(),
                        liveRead.join(),
                        folderRead.join().map(Stat::getCversion).orElse(0),
                        nodesRead.join().map(Stat::getNumChildren).orElse(0)));
    }
}
