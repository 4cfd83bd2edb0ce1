package io.drover.sim.hyperv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.drover.cli.Drover;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.ReadOnlySession;
import io.drover.hyperv.wsman.WsmanSession;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code drover inspect} in a process of its own, which knows no other names than those of three emulated hosts. */
@Tag("integration")
@Tag("extended")
class InspectTest {
    private static final String ON_VOLUME = "&folder=C:%5CClusterStorage%5CVolume1%5C";

    @TempDir
    Path folder;

    private EmulatedHosts hosts;
    private ControlEndpoint control;

    private record Ended(int code, String out, String err) {
        JsonNode json() throws IOException {
            return new ObjectMapper().readTree(out);
        }

        List<String> all(String list, String field) throws IOException {
            List<String> values = new ArrayList<>();
            json().get(list).forEach(each -> values.add(each.at("/" + field).asString()));
            return values;
        }
    }

    @BeforeEach
    void start() throws IOException {
        hosts = EmulatedHosts.start(EmulatedHostsSettingsBuilder.builder(
                        EmulatedHostsSettings.usual(folder).of(3, 0).named())
                .isHttp(false)
                .tickEvery(Duration.ofSeconds(1))
                .build());
        control = new ControlEndpoint(hosts, 0);
        Files.writeString(folder.resolve("password"), EmulatedHosts.USER + "\r\n");
    }

    @AfterEach
    void nothingWasChanged() {
        control.close();
        hosts.close();
        assertThat(hosts.hostNames())
                .allSatisfy(
                        name -> assertThat(hosts.host(name).effort().changes()).isZero());
    }

    private void post(String... requests) throws Exception {
        for (String request : requests) {
            HttpRequest call = HttpRequest.newBuilder(control.address().resolve(request))
                    .POST(HttpRequest.BodyPublishers.noBody())
                    .build();
            assertThat(HttpClient.newHttpClient()
                            .send(call, HttpResponse.BodyHandlers.ofString())
                            .body())
                    .as(request)
                    .isEqualTo("done\n");
        }
    }

    private String at(String host) {
        return hosts.endpoint(host).getAuthority();
    }

    private String trust() {
        return "--trusted-certificates=" + hosts.trustedPem().orElseThrow();
    }

    private Ended inspect(String... more) throws Exception {
        return run(Stream.concat(Stream.of(trust(), "--user=drover", "--password-file=password"), Stream.of(more))
                .toArray(String[]::new));
    }

    private Ended run(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djdk.net.hosts.file=" + hosts.writeNames(),
                Drover.class.getName(),
                "inspect"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(folder.resolve("out").toFile())
                .redirectError(folder.resolve("err").toFile());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        int code = builder.start().waitFor();
        return new Ended(code, Files.readString(folder.resolve("out")), Files.readString(folder.resolve("err")));
    }

    @Test
    void oneNodeLeadsToTheOthersAndASoundClusterHasNoFinding() throws Exception {
        hosts.formWindowsCluster(6);
        post("cluster?version=s2d-2022", "vm/checkpoint?vm=role1&days=6");

        Ended ended =
                run(trust(), "--key-store=" + hosts.clientStore().orElseThrow(), "--password-file=password", at("hv2"));

        assertThat(ended.code()).as(ended.out()).isZero();
        assertThat(ended.out())
                .startsWith(
                        "Healthy: 3 of 3 hosts could be drained and rebooted now, one at a time\n0 problems found, at ")
                .containsPattern("hv3 +up +2 +yes +yes")
                .doesNotContain("advice");
        assertThat(ended.err().lines())
                .containsExactlyInAnyOrder(
                        "reading hv1.drover.test", "reading hv2.drover.test", "reading hv3.drover.test");
    }

    @Test
    void aRecordingGivesTheSameFindingsWithoutHostsAndNames() throws Exception {
        hosts.formWindowsCluster(3);
        post(
                "cluster?version=s2d-2022&repair=0&repairs=hanging",
                "cluster/repair?host=hv2",
                "cluster/witness?state=failed",
                "cluster/network?name=Backbone&state=partitioned",
                "cluster/role/fail?vm=role2",
                "vm/create?vm=payroll&host=hv1" + ON_VOLUME + "payroll",
                "cluster/role?vm=payroll&possible=hv1",
                "vm/checkpoint?vm=payroll&days=41",
                "vm/create?vm=ledger&host=hv3&with=tpm&folder=D:%5Cledger",
                "vm/copy?vm=ledger&as=replica&to=hv2",
                "vm/replication?vm=ledger&seconds=7200",
                "host/event?host=hv3&source=Microsoft-Windows-WHEA-Logger&code=18");

        Ended live = inspect(at("hv1"), "--record=answers.jsonl", "-o=json");
        hosts.hostNames().forEach(hosts::powerOff);
        Ended replayed = run("--replay=answers.jsonl", "-o=json");

        assertThat(live.all("problems", "kind"))
                .as(live.out())
                .startsWith("role_failed", "hardware_fault")
                .contains("no_redundancy", "witness_failed", "network_fault", "not_an_owner", "overdue")
                .hasSize(7);
        assertThat(live.all("advice", "kind")).contains("old_checkpoints", "unmet_need");
        assertThat(live.all("problems", "remedy"))
                .noneMatch(String::isEmpty)
                .noneMatch(text -> text.contains("drover"));
        assertThat(replayed.code()).isEqualTo(live.code()).isOne();
        assertThat(replayed.all("problems", "kind")).containsExactlyInAnyOrderElementsOf(live.all("problems", "kind"));
        assertThat(replayed.all("notChecked", "text")).isEmpty();
        assertThat(replayed.out()).contains("its repair has 512MiB left", "(41 days)");
        assertThat(Files.readString(folder.resolve("answers.jsonl")))
                .doesNotContainIgnoringCase("hv1", "hv2", "drover.test", "wincluster", "payroll", "ledger", "backbone");
    }

    @Test
    void aFileThatIsNoRecordingIsRefused() throws Exception {
        Files.writeString(folder.resolve("other.jsonl"), "{\"sequence\": 1}\n");

        Ended ended = run("--replay=other.jsonl");

        assertThat(ended.code()).isEqualTo(2);
        assertThat(ended.err()).contains("other.jsonl cannot be read", "record 1 is damaged");
    }

    @Test
    void aPrimaryLeadsToItsReplicaAndItsDowntimeIsNoProblem() throws Exception {
        post("vm/create?vm=files&host=hv1&folder=D:%5Cfiles", "vm/copy?vm=files&as=replica&to=hv2");

        Ended ended = inspect(at("hv1"), "-o=json");

        assertThat(ended.code()).as(ended.out()).isZero();
        assertThat(ended.all("hosts", "name")).containsExactly("hv1", "hv2");
        assertThat(ended.all("hosts", "ready")).containsExactly("false", "true");
        assertThat(ended.all("advice", "text"))
                .contains("files is no role of a Windows cluster, and would stop with hv1");
    }

    @Test
    void aHostThatIsOffLeavesTheOthersInTheReport() throws Exception {
        hosts.formWindowsCluster(3);
        hosts.powerOff("hv3");

        Ended ended = inspect(at("hv1"));

        assertThat(ended.code()).isOne();
        assertThat(ended.out())
                .contains(
                        "reports node hv3 as", "not checked: hv3.drover.test: it cannot be reached: Connection refused")
                .containsPattern("hv2 +up +1 +yes +no +node hv3")
                .containsPattern("hv3.drover.test +\\w+ +- +not checked +not checked");
    }

    @Test
    void aSlowQueryAndASilentHostEndAtTheLimit() throws Exception {
        hosts.formWindowsCluster(3);
        post(
                "cluster?version=s2d-2022",
                "class?name=MSFT_VirtualDisk&fault=slow&seconds=600",
                "cluster/volume?used=95");
        long begun = System.nanoTime();

        Ended slow = inspect(at("hv1"), "--limit=15s");

        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(45));
        assertThat(slow.out())
                .startsWith("Degraded: 0 of 3")
                .contains("has only 50GiB", "MSFT_VirtualDisk: no answer within the time limit")
                .containsPattern("hv1 +up +1 +not checked +not checked");
        try (ServerSocket silent = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            Ended ended = inspect("localhost:" + silent.getLocalPort(), "--limit=3s");

            assertThat(ended.code()).isEqualTo(6);
            assertThat(ended.out()).contains("not checked: localhost: no answer within the time limit");
        }
    }

    @Test
    void whatIsUnknownIsNeitherYesNorNo() throws Exception {
        hosts.formWindowsCluster(3);
        post(
                "class?name=Msvm_NumaNode&host=hv2&fault=denied",
                "class?name=Win32_OperatingSystem&host=hv2&fault=denied",
                "class?name=Msvm_NumaNode&host=hv3&fault=denied",
                "class?name=Win32_OperatingSystem&host=hv3&fault=denied",
                "class?name=MSCluster_Network&fault=denied");

        Ended ended = inspect(at("hv1"), "-o=json");

        assertThat(ended.code()).isOne();
        assertThat(ended.json().get("verdict").asString()).isEqualTo("Incomplete");
        assertThat(ended.all("notChecked", "kind")).contains("memory", "signal", "hardware");
        assertThat(ended.all("notChecked", "text"))
                .contains("whether role role1 can leave hv1: there is no reading of the free memory from hv2")
                .allMatch(text -> text.contains("Access denied") || text.startsWith("whether role"));
        assertThat(ended.all("hosts", "drain/answer")).containsExactly("not checked", "yes", "yes");
    }

    @Test
    void aClusterThatDoesNotAnswerIsNoLackOfOne() throws Exception {
        hosts.formWindowsCluster(3);
        post("misbehave?name=cluster-silent");

        Ended ended = inspect(at("hv1"), "-o=json");

        assertThat(ended.code()).isEqualTo(4);
        assertThat(ended.all("hosts", "mayGoDown/answer")).containsExactly("not checked");
        assertThat(ended.all("problems", "kind")).isEmpty();
    }

    @Test
    void aWrongPasswordAndAnUntrustedCertificateAreNamed() throws Exception {
        Ended untrusted = run("--user=drover", "--password-file=password", at("hv1"));
        assertThat(hosts.calls("hv1")).isZero();
        Files.writeString(folder.resolve("password"), "wrong");
        Ended refused = inspect(at("hv1"));

        assertThat(List.of(untrusted.code(), refused.code())).containsOnly(6);
        assertThat(untrusted.out()).contains("no trusted connection", "--trusted-certificates");
        assertThat(refused.out()).contains("the login failed", "HTTP 401").doesNotContain("wrong");
    }

    @Test
    void namesStayTextOnThePageAndANamesakeOfARoleIsNone() throws Exception {
        hosts.formWindowsCluster(3);
        String markup = "<script>alert(1)</script>";
        post(
                "cluster/group?state=failed&name=" + URLEncoder.encode(markup, StandardCharsets.UTF_8),
                "vm/create?vm=twin&host=hv1",
                "vm/rename?vm=twin&to=role1");

        Ended ended = inspect(at("hv1"), "--html=report.html");

        assertThat(ended.out()).containsPattern("role1( \\(\\w+\\))? is no role of a Windows cluster");
        assertThat(Files.readString(folder.resolve("report.html")))
                .contains("Degraded: 2 of 3 hosts", "&lt;script&gt;alert(1)&lt;/script&gt;", "File Share Witness")
                .doesNotContain("<script", "src=", "href=");
    }

    @Test
    void itsSessionSendsNoMethodThatChangesSomething() {
        CimInvocation turnOff = CimInvocation.of(
                        HostCalls.vm(EmulatedHosts.spec(1).id()), "RequestStateChange")
                .number("RequestedState", 3)
                .build();

        try (ReadOnlySession session = new ReadOnlySession(WsmanSession.replaying(List.of()), HostCalls.CALL)) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> session.invoke(turnOff, HostCalls.CALL))
                    .withMessageContaining("Msvm_ComputerSystem.RequestStateChange was not sent");
        }
    }
}
