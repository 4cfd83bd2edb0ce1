package io.drover.zookeeper;

import io.drover.coordination.NoticeBoard;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.data.Stat;

/** A znode that holds the shared text, with an ephemeral child for each agent. Older agents ignore its path. */
public final class ZooKeeperNoticeBoard implements NoticeBoard {
    private final CuratorFramework curator;
    private final String folder;
    private final String path;

    ZooKeeperNoticeBoard(CuratorFramework curator, PathLayout layout, String target) {
        this.curator = curator;
        this.folder = layout.root() + "/notifications";
        this.path = folder + "/" + target;
    }

    @Override
    public List<String> enrol(String agent) throws IOException {
        return ask(() -> {
            // The cluster's own path is left to the first node that joins.
            ensure(folder, CreateMode.PERSISTENT);
            ensure(path, CreateMode.PERSISTENT);
            ensure(path + "/" + agent, CreateMode.EPHEMERAL);
            return curator.getChildren().forPath(path).stream().sorted().toList();
        });
    }

    private void ensure(String znode, CreateMode mode) throws Exception {
        if (curator.checkExists().forPath(znode) == null) {
            curator.create().idempotent().withMode(mode).forPath(znode, new byte[0]);
        }
    }

    @Override
    public String update(UnaryOperator<String> change) throws IOException {
        return ask(() -> {
            Stat read = new Stat();
            String before = new String(curator.getData().storingStatIn(read).forPath(path), StandardCharsets.UTF_8);
            String after = change.apply(before);
            if (!after.equals(before)) {
                curator.setData().withVersion(read.getVersion()).forPath(path, after.getBytes(StandardCharsets.UTF_8));
            }
            return after;
        });
    }

    private <T> T ask(Callable<T> call) throws IOException {
        if (!curator.getZookeeperClient().isConnected()) {
            throw new IOException("no ZooKeeper server is connected");
        }
        try {
            return call.call();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (Exception e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
