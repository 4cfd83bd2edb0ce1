package io.drover.fencing.redfish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.config.FencingConfig;
import io.drover.model.text.Words;
import io.drover.platform.files.PrivateFiles;
import io.drover.platform.polling.MonotonicClock;
import io.drover.tls.SelfSigned;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@Tag("integration")
class RedfishHealthTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String ROOT = "/redfish/v1/";

    @TempDir
    static Path folder;

    private static SelfSigned certificate;

    private FakeRedfish service;

    @BeforeAll
    static void makeKeys() throws IOException, GeneralSecurityException {
        certificate = SelfSigned.of(folder, "ip:127.0.0.1");
        PrivateFiles.write(folder.resolve("password"), FakeRedfish.PASSWORD);
    }

    @BeforeEach
    void start() throws IOException, GeneralSecurityException {
        service = new FakeRedfish(certificate.having(Optional.empty()));
        serve(
                "Systems/1",
                "{'Name': 'Server', 'SerialNumber': 'S1', 'Memory': @Memory, 'Storage': @Gone, 'Links': {'Chassis': [@Chassis]}}");
        serve("Memory", "{'Members': [@Dimm]}");
        serve("Dimm", "{'Name': 'DIMM', 'Id': 'A2'}");
        serve(
                "Chassis",
                "{'Name': 'Chassis', 'Thermal': @Thermal, 'PowerSubsystem': @Power, 'Links': {'Back': @Chassis}}");
        serve("Thermal", "{'Temperatures': [{'Name': 'Intake', 'Status': {'Health': 'OK'}}]}");
        serve("Power", "{'PowerSupplies': @Supplies}");
        serve("Supplies", "{'Members': [@Supply, @Supplies]}");
        serve("Supply", "{'Name': 'Supply 1', 'Id': '1'}");
    }

    @AfterEach
    void stop() {
        service.close();
    }

    private void serve(String path, String json) throws IOException {
        String linked = json.replaceAll("(?<!\\w)@(\\w+)", "{'@odata.id': '" + ROOT + "$1'}");
        service.resources.put(ROOT + path, (ObjectNode) JSON.readTree(linked.replace('\'', '"')));
    }

    private void set(String path, String key, String value) {
        service.resources.get(ROOT + path).withObjectProperty("Status").put(key, value);
    }

    private List<String> findings(String system, String serial) {
        RedfishClients clients = new RedfishClients(service, certificate, () -> folder.resolve("password"));
        try (RedfishDevice device = (RedfishDevice)
                clients.at(ROOT + system, new FencingConfig.Identity(Optional.empty(), Optional.of(serial)))) {
            return device.health(MonotonicClock.SYSTEM.in(Duration.ofSeconds(service.hung.isEmpty() ? 60 : 5))).stream()
                    .map(finding -> Words.of(finding.level()) + ": " + finding.text())
                    .toList();
        }
    }

    @Test
    void aSoundServerHasNoFindingDespiteADeadLinkAndACircle() {
        assertThat(findings("Systems/1", "S1")).isEmpty();
        assertThat(service.sessions).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Dimm      | Health       | Critical | critical: DIMM A2 says Critical
            Dimm      | Health       | Warning  | warning: DIMM A2 says Warning
            Supply    | Health       | Critical | warning: Supply 1 says Critical
            Systems/1 | HealthRollup | Critical | warning: Server says Critical
            """)
    void onlyAPartThatHasNoSpareIsCritical(String path, String key, String health, String expected) {
        set(path, key, health);

        assertThat(findings("Systems/1", "S1")).containsExactly(expected);
    }

    @Test
    void anEmptySlotSaysNothing() {
        set("Dimm", "Health", "Critical");
        set("Dimm", "State", "Absent");

        assertThat(findings("Systems/1", "S1")).isEmpty();
    }

    @Test
    void anotherServersHealthIsNotTaken() {
        assertThatThrownBy(() -> findings("Systems/1", "S2")).hasMessageContaining("not the configured system");
    }

    @Test
    void faultsAreFoundInEveryKindOfPartAndNamedOnce() throws IOException {
        String failed = "'Status': {'Health': 'Critical'}";
        serve(
                "Systems/1",
                "{'SerialNumber': 'S1', 'Processors': @Sockets, 'Memory': @Memory, 'Storage': @Arrays,"
                        + " 'SimpleStorage': @Adapters, 'Links': {'Chassis': [@Chassis]}, " + failed + "}");
        serve("Sockets", "{'Members': [@Socket]}");
        serve("Socket", "{'Name': 'Socket 2', " + failed + "}");
        set("Dimm", "Health", "Critical");
        serve("Arrays", "{'Members': [@Array]}");
        serve("Array", "{'Name': 'Array', 'Drives': [@Drive], " + failed + "}");
        serve("Drive", "{'Name': 'Drive 4', 'FailurePredicted': true}");
        serve("Adapters", "{'Members': [@Adapter]}");
        serve("Adapter", "{'Name': 'Adapter', 'Devices': [{'Name': 'Boot disk', " + failed + "}]}");
        serve("Chassis", "{'PowerSubsystem': @Power, 'Power': @OlderPower, 'ThermalSubsystem': @Cooling}");
        set("Supply", "Health", "Warning");
        serve("OlderPower", "{'PowerSupplies': [{'Name': 'The same supply', 'Status': {'Health': 'Warning'}}]}");
        serve("Cooling", "{'Fans': @Fans}");
        serve("Fans", "{'Members': [@Fan]}");
        serve("Fan", "{'Name': 'Fan 3', " + failed + "}");

        assertThat(findings("Systems/1", "S1"))
                .containsExactly(
                        "critical: Socket 2 says Critical",
                        "critical: DIMM A2 says Critical",
                        "warning: Drive 4 predicts its failure",
                        "warning: Boot disk says Critical",
                        "warning: Supply 1 says Warning",
                        "warning: Fan 3 says Critical");
    }

    @Test
    void aPartThatIsRefusedOrTakesTooLongHidesNoOther() throws IOException {
        serve("Memory", "{'Members': [@Locked, @Dimm]}");
        service.refused.add(ROOT + "Locked");
        assertThat(findings("Systems/1", "S1"))
                .containsExactly("healthy: not read: /redfish/v1/Locked (HTTP 403 (Not licensed.))");

        set("Dimm", "Health", "Critical");
        service.hung.add(ROOT + "Chassis");
        assertThat(findings("Systems/1", "S1"))
                .containsExactly(
                        "critical: DIMM A2 says Critical",
                        "healthy: not read: /redfish/v1/Locked (HTTP 403 (Not licensed.)), and 1 more");
    }

    @Test
    void aStorageControllerIsCriticalUnlessItIsPartOfOneDrive() throws IOException {
        String failed = "'Status': {'Health': 'Critical'}";
        serve("Systems/1", "{'SerialNumber': 'S1', 'Storage': @Arrays}");
        serve("Arrays", "{'Members': [@Flash], 'Members@odata.nextLink': '" + ROOT + "Page2'}");
        serve("Page2", "{'Members': [@Array]}");
        serve(
                "Flash",
                "{'Name': 'NVMe Storage System', 'Drives': [@Drive], 'StorageControllers': [{'MemberId': '7', " + failed
                        + "}]}");
        serve("Drive", "{'Name': '', 'Id': '3', " + failed + "}");
        serve("Array", "{'Name': 'Array', 'Controllers': @Cards, 'Volumes': @Volumes}");
        serve("Cards", "{'Members': [@Card]}");
        serve("Card", "{'Name': 'RAID card', " + failed + "}");
        serve("Volumes", "{'Members': [@Volume]}");
        serve("Volume", "{'Name': 'Mirror', " + failed + "}");

        assertThat(findings("Systems/1", "S1"))
                .containsExactly(
                        "warning: storage controller 7 says Critical",
                        "warning: drive 3 says Critical",
                        "critical: RAID card says Critical",
                        "warning: Mirror says Critical");
    }

    @Test
    void aListIsReadWithItsPartsWhereTheServiceOffersThat() {
        service.expands = true;
        set("Dimm", "Health", "Critical");

        assertThat(findings("Systems/1", "S1")).containsExactly("critical: DIMM A2 says Critical");
        assertThat(service.count("GET " + ROOT + "Dimm")).isZero();
    }

    @Test
    void onlyDellHasItsServiceTagInPlaceOfTheModel() throws IOException {
        serve("Systems/1", "{'Manufacturer': 'Dell Inc.', 'SerialNumber': 'BOARD77', 'SKU': '7B5VMJ2'}");
        assertThat(findings("Systems/1", "7B5VMJ2")).isEmpty();

        serve("Systems/1", "{'Manufacturer': 'HPE', 'SerialNumber': 'BOARD77', 'SKU': '7B5VMJ2'}");
        assertThatThrownBy(() -> findings("Systems/1", "7B5VMJ2")).hasMessageContaining("BOARD77");
    }
}
