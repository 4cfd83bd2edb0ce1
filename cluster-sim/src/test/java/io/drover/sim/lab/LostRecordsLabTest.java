package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Versioned;
import io.drover.coordination.codec.VmCodec;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.VmSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All data of the ZooKeeper servers is lost: the guests run on, and people put them back on record. */
@Tag("laboratory")
class LostRecordsLabTest {
    private static final List<String> VMS = List.of("vm1", "vm2");

    private static Lab lab;

    @BeforeAll
    static void start() {
        lab = Lab.start(false, 1024, 1024, 1024);
        lab.setLease(Lab.LONG_LEASE);
        lab.addGuest("vm1", "node1", 48, 8);
        lab.addGuest("vm2", "node2", 48, 8);
        lab.awaitAllUp();
        lab.awaitVoters();
    }

    @AfterAll
    static void end() {
        Lab.end(lab);
    }

    @Test
    void theClusterDoesNothingByItselfUntilItsVmsAreBackOnRecordAndItIsArmed() throws IOException {
        List<VmSpec> specs = lab.zookeeper()
                .withRecords(
                        records -> VMS.stream().map(vm -> specOf(records, vm)).toList());
        lab.nodes().parallelStream().forEach(LabNode::stopAgent);
        for (LabNode node : lab.nodes()) {
            delete(lab.root().resolve(node.name()).resolve("zookeeper"));
        }
        lab.nodes().forEach(LabNode::startAgent);

        lab.awaitStatus("safe mode", status -> lab.drover("status").all().contains("safe mode"));
        for (VmSpec spec : specs) {
            AddVmRequest request = AddVmRequest.newBuilder()
                    .setContext(Lab.context())
                    .setSpec(spec)
                    .setDesired(DesiredState.DESIRED_STATE_RUNNING)
                    .build();
            var unused = lab.ask(stub -> stub.addVm(request));
        }
        Command.Result armed = lab.drover("arm", "--yes");
        assertThat(armed.code()).as(armed.all()).isZero();

        lab.awaitAllUp();
        assertThat(lab.drover("status").all()).doesNotContain("safe mode");
        Guests.assertCounting(lab, VMS);
        Guests.assertUnharmed(lab, VMS);
    }

    private static VmSpec specOf(RecordStore records, String vm) {
        try {
            Versioned<VmRecord> found = records.read(RecordKey.of(new VmId(vm)))
                    .toCompletableFuture()
                    .get(30, TimeUnit.SECONDS)
                    .orElseThrow();
            return VmCodec.toProto(found.value().spec());
        } catch (Exception e) {
            throw new AssertionError("the records do not answer", e);
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
