package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.proto.v1.FencingState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What cannot be done is refused with one clear error that says what to do, and changes nothing. */
interface QemuRefusalSteps extends QemuSteps {

    @Test
    default void anUnknownVmOrNodeIsNamedWithTheCommandThatListsThem() {
        Snapshot before = Snapshot.of(lab());

        assertThat(List.of(
                        refusal(USAGE, "vm", "migrate", "vm9", "--yes"),
                        refusal(USAGE, "vm", "show", "vm9"),
                        refusal(USAGE, "vm", "stop", "vm9", "--yes")))
                .allSatisfy(error -> assertThat(error).contains("VM 'vm9'", "drover vm list"));
        assertThat(List.of(
                        refusal(USAGE, "node", "drain", "node9", "--yes"),
                        refusal(USAGE, "vm", "migrate", "vm1", "--to", "node9", "--yes")))
                .allSatisfy(error -> assertThat(error).contains("node 'node9'", "drover node list"));

        assertThat(Snapshot.of(lab())).isEqualTo(before);
    }

    @Test
    default void aLivingNodeIsNeitherFencedNorDeclaredDeadNorRemoved() {
        String other = cluster().others().getFirst().name();

        assertThat(refusal(USAGE, "node", "fence", other)).contains("needs confirmation");
        for (String node : List.of(other, cluster().coordinator().name())) {
            assertThat(refusal(REFUSED, "node", "fence", node, "--yes"))
                    .contains("it is reachable and has no fencing device");
        }
        assertThat(refusal(REFUSED, "node", "confirm-dead", other, "--yes", "--force", "--reason", "test"))
                .contains("it is alive");
        assertThat(refusal(REFUSED, "node", "remove", other, "--yes")).contains("it is not down");
        assertThat(refusal(REFUSED, "node", "clear-quarantine", other)).contains("it is not quarantined");

        assertThat(lab().status().getNodesList())
                .allMatch(node -> node.getFencing() == FencingState.FENCING_STATE_CLEAR);
    }

    @Test
    default void aFullTargetIsRefusedWithTheFigures() throws IOException {
        lab().addGuest("large", "node1", 256, 1);
        try {
            lab().awaitAllUp();

            assertThat(refusal(REFUSED, "vm", "migrate", "large", "--to", "node3", "--yes"))
                    .contains("191 MiB of memory free, 256 MiB needed", "choose another target");
        } finally {
            lab().removeGuest("large");
        }
    }

    @Test
    default void anAgentNamesAMistakeInItsConfiguration() throws IOException {
        String good = Files.readString(lab().node("node1").config());
        Path config = Files.writeString(
                lab().root().resolve("mistake.yaml"), good.replace("memoryReserve:", "memoryReserv:"));

        assertThat(refusedStart("agent", config)).contains("memoryReserv", "memoryReserve");
    }

    @Test
    default void anAgentNamesItsBusyPort() throws IOException {
        String busy = lab().node("node1").address();

        assertThat(refusedStart("agent", QemuStranger.host(lab(), lab().root().resolve("stranger"), busy)))
                .contains(busy, "set another 'grpc'");
    }

    @Test
    default void anAgentNamesADataDirectoryThatItCannotWrite() throws IOException {
        Path belowAFile = lab().clientFile().resolve("data");

        assertThat(refusedStart("agent", QemuStranger.host(lab(), belowAFile, QemuStranger.freeAddress())))
                .contains(belowAFile.toString(), "set another dataDirectory");
    }

    @Test
    default void witnessesAndHostsAreNotTakenForEachOther() throws IOException {
        Path impostor = QemuStranger.witness(lab(), "node1");

        assertThat(refusedStart("agent", impostor))
                .contains("is the file of a witness (expected: start it by 'drover witness')");
        assertThat(refusedStart("witness", lab().node("node1").config()))
                .contains("is the file of a node that runs VMs (expected: role: witness");

        Command.Result started = lab().droverProcess("witness", "--config", impostor.toString());
        assertThat(started.code()).as(started.all()).isOne();
        assertThat(started.all()).contains("the cluster knows node1 as a node that runs VMs");
        cluster().assertUnharmed();
    }

    private String refusedStart(String service, Path config) {
        Command.Result result = lab().droverProcess(service, "--config", config.toString());
        assertThat(result.code()).as(result.all()).isEqualTo(USAGE);
        return oneClearError(result);
    }
}
