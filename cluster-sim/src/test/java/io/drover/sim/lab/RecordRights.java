package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.drover.codec.RecordCodec;
import io.drover.config.AgentConfig;
import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.VmRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/** Tries writes with an agent's keys at that agent's own ZooKeeper server, which may lead or follow. */
final class RecordRights {
    /** The right is checked before the version, so a permitted write fails too and changes nothing. */
    private static final int WRONG_VERSION = Integer.MAX_VALUE;

    private final ZooKeeper client;
    private final String root;
    private final NodeId self;

    private RecordRights(ZooKeeper client, AgentConfig config) {
        this.client = client;
        this.root = "/drover/" + config.cluster() + "/";
        this.self = config.node();
    }

    /** Needs a cluster at rest in which the VM runs after a migration, and which has another node of the given name. */
    static void assertThatItWritesOnlyItsOwn(AgentConfig config, VmId vm, String other)
            throws IOException, InterruptedException, KeeperException {
        ZooKeeper client = LabZooKeeper.clientOf(config);
        try {
            await().atMost(Lab.LIMIT).until(() -> client.getState().isConnected());
            new RecordRights(client, config).check(vm, other);
        } finally {
            client.close();
        }
    }

    private void check(VmId vm, String other) throws InterruptedException, KeeperException {
        List<String> own = new ArrayList<>(List.of("nodes/" + self, "live/" + self, "epoch"));
        List<String> foreign = new ArrayList<>(List.of("nodes/" + other, "live/" + other, "config", "voters"));
        VmRecord record = read(RecordKey.of(vm));
        NodeId owner = record.phase().node().orElseThrow();
        NodeId source = record.lastMigration().orElseThrow().source();
        (owner.equals(self) ? own : foreign).add("assignments/" + owner);
        (owner.equals(self) || source.equals(self) ? own : foreign).add("vms/" + vm);
        boolean coordinates = read(RecordKey.EPOCH).coordinator().equals(self);

        assertThat(own).allMatch(this::mayWrite);
        assertThat(foreign).allMatch(path -> mayWrite(path) == coordinates);
        assertThatThrownBy(() -> client.setACL(root + "vms", Ids.READ_ACL_UNSAFE, WRONG_VERSION))
                .isInstanceOf(NoAuthException.class);
        if (!coordinates) {
            assertThatThrownBy(() -> client.delete(root + "nodes/" + other, WRONG_VERSION))
                    .isInstanceOf(NoAuthException.class);
            assertThatThrownBy(() ->
                            client.create(root + "vms/added", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                    .isInstanceOf(NoAuthException.class);
        }
    }

    private <T> T read(RecordKey<T> key) throws InterruptedException, KeeperException {
        return RecordCodec.decode(key, client.getData(root + key.path(), false, null), 1);
    }

    private boolean mayWrite(String path) {
        Throwable refusal =
                catchThrowable(() -> client.multi(List.of(Op.setData(root + path, new byte[0], WRONG_VERSION))));
        assertThat(refusal).isInstanceOfAny(NoAuthException.class, KeeperException.BadVersionException.class);
        return !(refusal instanceof NoAuthException);
    }
}
