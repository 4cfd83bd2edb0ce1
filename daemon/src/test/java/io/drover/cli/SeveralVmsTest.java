package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.Care;
import io.drover.proto.v1.DiscoverVmsResponse;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.ProblemKind;
import io.drover.proto.v1.RemoveVmRequest;
import io.drover.proto.v1.SetVmRequest;
import io.drover.proto.v1.StartVmRequest;
import io.drover.shell.ExitCode;
import io.grpc.Status;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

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

    private Run.Result addFrom(String name, String text, Charset charset) throws IOException {
        Path file = Files.writeString(home.resolve(name), text, charset);
        return new Run(home).agents(cluster.address()).drover("vm", "add", "-f", file.toString());
    }

    static Stream<Arguments> files() {
        Charset utf8 = StandardCharsets.UTF_8;
        return Stream.of(
                Arguments.of(
                        "vms.yaml",
                        "---\nname: a\nmemory: 1GiB\n---\nname: b\nmemory: 2GiB\npreferred: [hv1, hv2]\n---\n",
                        utf8),
                Arguments.of(
                        "vms.yaml",
                        "- {name: a, memory: 1GiB}\n- {name: b, memory: 2GiB, preferred: [hv1, hv2]}\n",
                        utf8),
                Arguments.of(
                        "vms.csv", "\ufeffName,Memory,Preferred\r\na,1GiB,\r\nb,2GiB,\"hv1, hv2\"\r\n,,\r\n", utf8),
                Arguments.of("vms.CSV", "sep=;\nname;memory;preferred;preferred;\na;1GiB\nb; 2GiB ;hv1;hv2;", utf8),
                Arguments.of(
                        "vms.csv",
                        "#TYPE Selected.VM\r\n\"Name\",\"Memory\",\"Preferred\"\r\n\"a\",\"1GiB\",\"\"\r\n\"b\",\"2GiB\",\"hv1,hv2\"\r\n",
                        utf8),
                Arguments.of(
                        "vms.txt",
                        "\ufeffname\tmemory\tpreferred\r\na\t1GiB\t\r\nb\t2GiB\thv1,hv2\r\n",
                        StandardCharsets.UTF_16LE));
    }

    @ParameterizedTest
    @MethodSource("files")
    void aFileMayDescribeManyVms(String name, String text, Charset charset) throws IOException {
        Run.Result result = addFrom(name, text, charset);

        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(cluster.requests(AddVmRequest.class))
                .extracting(AddVmRequest::getSpec)
                .extracting(
                        spec -> spec.getName() + " " + (spec.getMemory() >> 30) + " " + spec.getPreferredOwnersList())
                .containsExactly("a 1 []", "b 2 [hv1, hv2]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "name,memory/a,1GiB/b,much | vms.csv:3:2",
                "name,memroy/a,1GiB | did you mean 'memory'",
                "name,memory/a,1GiB,extra | column without a name",
                "name,memory/a,1GiB/,2GiB | VM number 2 of the file has no name",
                "name/a/A | named twice",
                "name,disk/a,one.vhdx/b,one.vhdx | several VMs specify one.vhdx",
                "name,memory/\"a,1GiB | quotation mark",
                "Our VMs//name,memory/a,1GiB | no title above it",
                "name,memory | has no row"
            })
    void aWrongTableAddsNothingAndNamesTheCause(String rows, String cause) throws IOException {
        Run.Result result = addFrom("vms.csv", rows.replace('/', '\n'), StandardCharsets.UTF_8);

        assertThat(result.exit()).isEqualTo(ExitCode.USAGE.number());
        assertThat(result.err()).contains(cause);
        assertThat(cluster.requests(AddVmRequest.class)).isEmpty();
    }

    @Test
    void aPatternAddsWhatTheHostsHave() {
        DiscoverVmsResponse.Builder found = DiscoverVmsResponse.newBuilder();
        List.of("sql1", "SQL2", "mail")
                .forEach(name -> found.addVmsBuilder().setName(name).setBestCare(Care.CARE_PROTECTED));
        cluster.discovered(found.build());

        drover("vm add sql*");

        assertThat(cluster.requests(AddVmRequest.class))
                .extracting(request -> request.getSpec().getName())
                .containsExactlyInAnyOrder("sql1", "SQL2");
    }

    @Test
    void aRefusalHoldsUpNoOtherChange() {
        GetStatusResponse.Builder status = Samples.status().toBuilder().clearVms();
        IntStream.rangeClosed(0, 3).forEach(number -> status.addVmsBuilder().setName("vm" + number));
        cluster.status(status.build())
                .atNext(RemoveVmRequest.class)
                .refuse(Status.FAILED_PRECONDITION, ProblemKind.PROBLEM_KIND_REFUSED, "not removed", "it migrates");

        Run.Result result = drover("vm remove * --yes");

        assertThat(result.exit()).isEqualTo(ExitCode.REFUSED.number());
        assertThat(result.err()).contains("it migrates");
        assertThat(result.out().lines()).hasSize(3).endsWith("removed VM vm3");
    }

    @Test
    void aRequestThatMeetsNoCoordinatorIsRepeatedWithItsId() {
        cluster.atNext(RemoveVmRequest.class)
                .refuse(Status.UNAVAILABLE, ProblemKind.PROBLEM_KIND_NO_COORDINATOR, "not now", "no coordinator");

        Run.Result result = drover("vm remove web* --yes");

        assertThat(result.exit()).isZero();
        assertThat(result.out().lines()).containsExactly("removed VM Web1", "removed VM web2");
        assertThat(cluster.requests(RemoveVmRequest.class)).hasSize(3);
        assertThat(cluster.requests(RemoveVmRequest.class).stream()
                        .map(request -> request.getContext().getRequestId())
                        .distinct())
                .hasSize(1);
        assertThat(cluster.requests(RemoveVmRequest.class))
                .map(request -> request.getContext().hasRetryAfter())
                .containsExactly(false, true, true);
    }

    @Test
    void settingsReachSeveralVms() {
        drover("vm set db.1 web* priority=high");

        assertThat(cluster.requests(SetVmRequest.class))
                .extracting(request -> request.getVm() + request.getValuesMap())
                .containsExactlyInAnyOrder("db.1{priority=high}", "Web1{priority=high}", "web2{priority=high}");
    }
}
