package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.drover.cli.shell.ExitCode;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.StartVmRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeveralVmsTest {
    @TempDir
    private Path home;

    private FakeCluster cluster;

    @BeforeEach
    void start() throws IOException {
        GetStatusResponse.Builder status = Samples.status().toBuilder().clearVms();
        List.of("db.1", "dbx1", "Web1", "web2")
                .forEach(name -> status.addVmsBuilder().setName(name));
        cluster = new FakeCluster()
                .status(status.build())
                .operation(Samples.drain(OperationState.OPERATION_STATE_RUNNING));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private Run.Result drover(String line) {
        return new Run(home).agents(cluster.address()).drover(line.split(" ", -1));
    }

    private List<String> started() {
        return cluster.requests(StartVmRequest.class).stream()
                .map(StartVmRequest::getVm)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"web2 db.1, web2 db.1", "web* web2, Web1 web2", "db.?, db.1"})
    void namesAndPatternsReachEachVmOnceAndGiveOneList(String given, String meant) throws IOException {
        Run.Result result = drover("vm start -o json " + given);

        assertThat(result.exit()).isZero();
        assertThat(started()).containsExactly(meant.split(" ", -1));
        assertThat(new JsonMapper().readTree(result.out())).hasSameSizeAs(started());
    }

    @ParameterizedTest
    @ValueSource(strings = {"wbe2", "sql*"})
    void aMistypedNameChangesNothing(String mistake) {
        Run.Result result = drover("vm start web2 " + mistake);

        assertThat(result.exit()).isEqualTo(ExitCode.USAGE.number());
        assertThat(result.err()).contains(mistake);
        assertThat(started()).isEmpty();
    }

    @Test
    void aFileMayNameItsVm() throws IOException {
        Path file = Files.writeString(home.resolve("vm.yaml"), "name: vm01\nmemory: 1GiB\n");
        new Run(home).agents(cluster.address()).drover("vm", "add", "-f", file.toString());

        assertThat(cluster.requests(AddVmRequest.class))
                .extracting(request -> request.getSpec().getName())
                .containsExactly("vm01");
    }
}
