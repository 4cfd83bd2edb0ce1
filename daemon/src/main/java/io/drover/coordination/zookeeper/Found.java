package io.drover.coordination.zookeeper;

import io.drover.coordination.RecordKind;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.data.Stat;

/**
 * What is stored about a node.
 *
 * @param node its record
 * @param live its announcement
 * @param announcements changes to the folder of announcements so far. Each join announces its node, so this has grown with
 *     each incarnation that any node ever had, and is as high as any of them
 * @param nodes how many nodes have a record
 */
record Found(Optional<Stored> node, Optional<Stored> live, long announcements, int nodes) {
    static CompletableFuture<Found> read(AsyncClient client, PathLayout layout, String node, String live) {
        CompletableFuture<Optional<Stored>> nodeRead = client.get(node);
        CompletableFuture<Optional<Stored>> liveRead = client.get(live);
        // After the node's record: if there is none, this counts all that it ever had.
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
