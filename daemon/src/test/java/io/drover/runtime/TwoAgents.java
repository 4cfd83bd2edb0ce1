package io.drover.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.RecordKey;
import io.drover.coordination.Versioned;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.node.MemoryRecords;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Two agents, real gRPC between them, records in memory and hosts whose copies stop where a test wants. */
abstract class TwoAgents {
    static final NodeId A = new NodeId("a");
    static final NodeId B = new NodeId("b");
    static final VmId VM = new VmId("vm1");
    static final OperationId OPERATION = new OperationId("1-1");
    static final long MEMORY = 64L << 20;

    final MemoryRecords records = new MemoryRecords();
    FakeHosts hosts;
    TestAgent a;
    TestAgent b;

    @BeforeEach
    void open() {
        open(false);
    }

    final void open(boolean isAtomic) {
        hosts = new FakeHosts(isAtomic);
        a = new TestAgent(A, 1, hosts, records);
        b = new TestAgent(B, 1, hosts, records);
        hosts.host(A).put(VM, GuestState.RUNNING);
    }

    @AfterEach
    void close() {
        a.close();
        b.close();
        hosts.close();
        assertThat(hosts.violations).isEmpty();
    }

    final VmRecord record() {
        return records.find(RecordKey.of(VM)).orElseThrow().value();
    }

    static VmSpec spec() {
        return VmSpec.of(VM, MEMORY)
                .withDisks(List.of(new DiskSpec("/disks/vm1", "raw")))
                .withNetworks(List.of("lan"));
    }

    final Versioned<VmRecord> put(VmRecord record) {
        return records.put(RecordKey.of(record.id()), record);
    }

    final Versioned<VmRecord> migrating(VmSpec spec) {
        VmRecord placed =
                VmRecord.added(spec, DesiredState.RUNNING).assignedTo(A).claimedBy(A, 1);
        return put(placed.migrating(new Phase.Migrating(A, 1, B, OPERATION, 1)));
    }

    final void begin() {
        begin(spec());
    }

    final void begin(VmSpec spec) {
        a.addresses.put(B, b.address());
        a.begin(migrating(spec));
    }

    /** Waits for a condition for as long as the first move of a process may take on a busy machine. */
    static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(30));
    }

    static void settled(TestAgent... agents) {
        for (TestAgent agent : agents) {
            await().until(agent::isSettled);
        }
    }

    final void awaitAt(FakeHosts.Gate gate) {
        switch (gate) {
            case COPY -> await().until(() -> !a.progress.isEmpty());
            case SWITCH -> await().until(() -> a.guest(VM).equals(Optional.of(GuestState.PAUSED)));
            case DEPARTED -> await().until(() -> b.guest(VM).equals(Optional.of(GuestState.ARRIVED)));
        }
    }

    final void awaitStreamBreakSeenBy(TestAgent agent) {
        await().until(() -> agent.log.says("broke") || agent.isIdle());
    }
}
