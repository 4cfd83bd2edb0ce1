package io.drover.sim.hyperv;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.hypervadapter.DroverCommand;
import io.drover.sim.hypervadapter.DroverCommand.Ended;
import java.io.RandomAccessFile;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What {@code drover inspect} prints and saves. HV1 and HV2 are a Windows cluster with the role web on HV1. */
@Tag("integration")
class InspectionReportTest extends ControlFixture {
    private static final String ON_VOLUME = "&folder=C:%5CClusterStorage%5CVolume1%5C";

    @Override
    EmulatedHostsSettings settings() {
        return super.settings().of(5, 0);
    }

    @BeforeEach
    void form() throws Exception {
        post("cluster?nodes=hv1,hv2");
        role("web", "");
        Files.writeString(directory.resolve("password"), EmulatedHosts.USER);
    }

    private void role(String name, String policy) throws Exception {
        post(
                "vm/create?vm=" + name + "&host=hv1&mib=2048&processors=2" + ON_VOLUME + name,
                "cluster/role?vm=" + name + policy);
        advance(60);
    }

    private Ended run(String... arguments) {
        return DroverCommand.run(
                directory,
                Map.of(),
                Stream.concat(Stream.of("inspect"), Stream.of(arguments)).toArray(String[]::new));
    }

    /** Inspects the first so many hosts. */
    private Ended inspect(int count, String... options) {
        return run(Stream.of(
                        hosts.hostNames().stream()
                                .limit(count)
                                .map(host -> hosts.endpoint(host).toString()),
                        Stream.of("--user=drover", "--password-file=" + file("password")),
                        Stream.of(options))
                .flatMap(words -> words)
                .toArray(String[]::new));
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    private static List<String> all(JsonNode list, String field) {
        return list.valueStream().map(each -> each.at("/" + field).asString()).toList();
    }

    @Test
    void eachEstateHasItsOwnVerdictFindingsAndChecks() throws Exception {
        post(
                "vm/create?vm=files&host=hv3&folder=D:%5Cfiles",
                "vm/copy?vm=files&as=replica&to=hv4",
                "vm/replication?vm=files&seconds=7200",
                "vm/checkpoint?vm=web",
                "class?name=Win32_NTLogEvent&host=hv5&fault=denied");

        Ended ended = inspect(5, "-o=json", "--html=" + file("report.html"));

        JsonNode estates = ended.json().get("estates");
        assertThat(ended.code()).isOne();
        assertThat(all(estates, "name")).containsExactly("WINCLUSTER", "hv3, hv4", "hv5");
        assertThat(all(estates, "verdict")).containsExactly("Healthy", "Degraded", "Incomplete");
        assertThat(all(estates, "checks/hardware")).containsExactly("passed", "passed", "not_checked");
        assertThat(all(estates, "checks/replication")).containsExactly("", "failed", "");
        assertThat(all(ended.json().get("problems"), "estate")).containsOnly("hv3, hv4");
        assertThat(estates.at("/0/vms/0").toString())
                .contains("\"memory\":2147483648,\"processors\":2,\"notes\":[\"checkpoint\"],\"targets\":[\"hv2\"]");
        assertThat(all(estates.at("/1/vms"), "move/answer")).containsExactly("no");
        assertThat(file("report.html"))
                .content()
                .contains(
                        "<title>WINCLUSTER, hv3 + hv4, hv5:",
                        "<h2>Replica pair hv3, hv4</h2>",
                        "Healthy: 2 of 2 hosts");
    }

    @Test
    void anAcceptedFindingDecidesTheVerdictNoLongerAndNoHostsAnswer() throws Exception {
        role("sql", "&possible=hv1");
        Files.writeString(file("accepted"), "# agreed\r\nNot_An_Owner: SQL # its licence\r\nnot_clustered:gone\r\n");
        String option = "--accept-file=" + file("accepted");

        Ended before = inspect(2, "-o=json");
        Ended accepted = inspect(2, "-o=json", option);
        role("erp", "&possible=hv1");
        Ended another = inspect(2, option);

        assertThat(List.of(before.code(), accepted.code(), another.code())).containsExactly(1, 0, 1);
        assertThat(accepted.json().get("hosts")).isEqualTo(before.json().get("hosts"));
        assertThat(all(accepted.json().get("hosts"), "ready")).containsExactly("false", "true");
        assertThat(all(accepted.json().get("accepted"), "reason")).containsExactly("its licence");
        assertThat(another.out())
                .startsWith("Degraded: 1 of 2 hosts could be drained and rebooted now\n1 problem found, 1 accepted")
                .contains(
                        "warning: role erp can neither",
                        "to accept: not_an_owner:erp\n",
                        "accepted (warning): role sql can neither",
                        "accepted, but not found: not_clustered:gone");
    }

    @Test
    void whatWasNotCheckedEarnsNoYesByBeingAccepted() throws Exception {
        post("class?name=MSCluster_Node&fault=denied");

        JsonNode report = inspect(2, "-o=json", "--accept=windows_cluster:hv*").json();

        assertThat(report.get("verdict").asString()).isEqualTo("Healthy");
        assertThat(all(report.get("hosts"), "drain/answer")).containsOnly("not checked");
        assertThat(all(report.get("estates"), "checks/other_vms")).containsOnly("not_checked");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            vm/checkpoint?vm=web;                       0; OK - Windows cluster WINCLUSTER - Healthy: 2 of 2;      hosts=2 ready=2 critical=0
            vm/create?vm=a%7Cb&host=hv2&folder=D:%5Cab; 1; a/b is no role;                                         ready=1 critical=0 warnings=1
            cluster/role/fail?vm=web;                   2; could not keep web running;                             critical=1
            misbehave?name=cluster-silent;              2; may have lost its quorum;                               ready=0
            class?name=MSCluster_Node&fault=denied;     3; UNKNOWN - Incomplete;                                   not_checked=2
            """)
    void aMonitoringSystemGetsOneLineAndItsOwnCodes(String request, int code, String text, String figures)
            throws Exception {
        post(request);

        Ended ended = inspect(2, "--nagios");

        assertThat(ended.code()).as(ended.out()).isEqualTo(code);
        assertThat(ended.out()).startsWith("DROVER ").hasLineCount(1);
        assertThat(ended.out().split("\\|", -1))
                .satisfiesExactly(
                        words -> assertThat(words).contains(text),
                        data -> assertThat(data).contains(figures));
        assertThat(ended.err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"--acept=x", "--accept=not_an_ownr:sql", "--accept-file=missing", "-o=json", "--limit=soon"})
    void aMistypedOptionIsUnknownToAMonitoringSystemAndNotCritical(String option) {
        Ended ended = inspect(1, "--nagios", option);

        assertThat(ended.code()).isEqualTo(3);
        assertThat(ended.out()).startsWith("DROVER UNKNOWN - ").hasLineCount(1);
        assertThat(hosts.calls("hv1")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"servicing", "windows-update"})
    void theHostThatMissedAnUpdateIsMarkedUntilItHasRebooted(String key) throws Exception {
        String update = "host/update?id=KB5048654&on=1/2/2025&revision=2966&host=";
        post(update + "hv1", update + "hv2&awaits=" + key, "host?host=hv2&processor=AuthenticAMD");

        Ended waiting = inspect(2, "--record=" + file("answers"));
        hosts.host("hv2").powerOff();
        hosts.host("hv2").powerOn();
        JsonNode rebooted = inspect(2, "-o=json").json().get("hosts");

        assertThat(waiting.out())
                .contains(
                        "advice: hv2 has build 20348.2762 of Windows, and hv1 has 20348.2966",
                        "advice: hv2 needs a reboot");
        assertThat(List.of(waiting.out(), run("--replay=" + file("answers")).out()))
                .allSatisfy(
                        text -> assertThat(text)
                                .containsPattern(
                                        "Windows Server 2022 Datacenter +20348.2966 +KB5048654 on 2025-01-02 +[-\\d]+ [:\\d]+ +no ")
                                .containsPattern(
                                        "20348.2762 \\(older\\) +KB5044281 on 2024-10-09 \\(differs\\) .* yes .*\\(differs\\)"));
        assertThat(all(rebooted, "build")).containsOnly("20348.2966");
        assertThat(all(rebooted, "rebootPending")).containsOnly("false");
    }

    @Test
    void aRecordingWithoutPatchLevelsKeepsItsVerdictAndPassesNoCheckOfThem() throws Exception {
        assertThat(inspect(2, "--record=" + file("answers")).code()).isZero();
        Files.write(
                file("older"),
                Files.readAllLines(file("answers")).stream()
                        .filter(line -> !line.contains("CurrentVersion") && !line.contains("Win32_QuickFixEngineering"))
                        .toList());

        Ended ended = run("--replay=" + file("older"), "-o=json");

        assertThat(ended.code()).isZero();
        assertThat(ended.json().at("/estates/0/checks/patches").asString()).isEqualTo("not_checked");
        assertThat(ended.json().get("hosts").findValues("rebootPending")).isEmpty();
        assertThat(all(ended.json().get("advice"), "kind")).containsExactly("unread_facts", "unread_facts");
    }

    @Test
    void aRecordingWhoseQueriesWereWordedOtherwiseStillShowsItsFaults() throws Exception {
        post("cluster/role/fail?vm=web", "host/event?host=hv2&source=Microsoft-Windows-WHEA-Logger&code=18");
        assertThat(inspect(2, "--record=" + file("answers")).code()).isOne();
        String answers = Files.readString(file("answers"));
        String source = "SourceName='Microsoft-Windows-WHEA-Logger' AND ";
        assertThat(answers).contains("SELECT Name,Id,State,", "<Id>", source);
        Files.writeString(
                file("older"),
                answers.replace(source, "")
                        .replace("SELECT Name,Id,State,", "SELECT Name,State,")
                        .replaceAll("<Id>[^<]*</Id>", ""));

        JsonNode report = run("--replay=" + file("older"), "-o=json").json();

        assertThat(all(report.get("estates"), "kind")).containsExactly("windows_cluster");
        assertThat(all(report.get("problems"), "kind")).containsExactly("role_failed", "hardware_fault");
    }

    @Test
    void aRecordingBeyondItsLimitIsRefused() throws Exception {
        try (RandomAccessFile large = new RandomAccessFile(file("large").toFile(), "rw")) {
            large.setLength(323_000_000);
        }

        Ended ended = run("--replay=" + file("large"));

        assertThat(ended.code()).isEqualTo(2);
        assertThat(ended.err()).contains("larger than 100MiB");
    }

    @Test
    void aVmHasTheNameThatItsHostUsesAndThatStaysText() throws Exception {
        String name = "O'Brien’s <DB>";
        role("sql", "&possible=hv1");
        post("vm/rename?vm=sql&to=" + URLEncoder.encode(name, StandardCharsets.UTF_8));

        Ended ended = inspect(2, "-o=json", "--accept=not_an_owner:" + name, "--html=" + file("report.html"));

        assertThat(ended.code()).isZero();
        assertThat(List.of(
                                ended.json().get("hosts"),
                                ended.json().get("accepted"),
                                ended.json().get("estates"))
                        .toString())
                .contains("role " + name + " would stay")
                .doesNotContain("_DB_");
        assertThat(file("report.html"))
                .content(StandardCharsets.UTF_8)
                .contains("O&#39;Brien’s &lt;DB&gt;")
                .doesNotContain("<DB>", "_DB_");
    }
}
