package io.drover.fencing.redfish;

import static io.drover.fencing.redfish.RedfishClients.ENROLLED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.drover.config.FencingConfig.Identity;
import io.drover.config.FencingConfig.Trust;
import io.drover.fencing.FencingDevice;
import io.drover.fencing.FencingDeviceContract;
import io.drover.fencing.FencingDevices;
import io.drover.fencing.FencingException;
import io.drover.fencing.PowerReading;
import io.drover.fencing.redfish.FakeRedfish.Computer;
import io.drover.fencing.redfish.FakeRedfish.Strange;
import io.drover.model.node.PowerState;
import io.drover.platform.polling.MonotonicClock;
import io.drover.tls.SelfSigned;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Order(3)
@Tag("integration")
@Tag("extended")
class RedfishDeviceTest extends FencingDeviceContract {
    private static final UUID ANOTHER = UUID.fromString("4c4c4544-0042-3510-8056-b7c04f4d4a33");
    private static final String RESET = "POST /redfish/v1/Systems/2/Actions/ComputerSystem.Reset";

    @TempDir
    static Path certificatesFolder;

    private static SelfSigned certificate;

    private FakeRedfish service;
    private Computer system;
    private RedfishClients clients;

    @BeforeAll
    static void makeCertificate() throws IOException, GeneralSecurityException {
        certificate = SelfSigned.of(certificatesFolder, "ip:127.0.0.1,dns:localhost");
    }

    @BeforeEach
    void start() throws IOException, GeneralSecurityException {
        service = new FakeRedfish(certificate.having(Optional.empty()));
        clients = new RedfishClients(service, certificate, this::password);
        service.add("1", ANOTHER);
        system = service.add("2", ENROLLED);
        service.add("3", UUID.randomUUID());
    }

    @AfterEach
    void stop() {
        service.close();
    }

    @Test
    void loginIsKeptRenewedWhenTheServiceForgetsItAndEndedWithTheDevice() {
        try (FencingDevice device = clients.searching(new Identity(Optional.of(ENROLLED), Optional.empty()))) {
            device.read(limit());
            service.requests.clear();
            assertThat(device.read(limit()).power()).isEqualTo(PowerState.ON);
            assertThat(service.requests).containsExactly("GET /redfish/v1/Systems/2");

            service.sessions.clear();
            assertThat(device.read(limit()).power()).isEqualTo(PowerState.ON);
            assertThat(service.sessions).hasSize(1);
        }
        assertThat(service.sessions).isEmpty();
    }

    @Test
    void firstReadingOfAKnownPathTakesTwoRequests() {
        assertThat(device(password()).read(limit()).power()).isEqualTo(PowerState.ON);
        assertThat(service.requests).hasSize(2);
    }

    @Test
    void bladeThatHasMovedIsSoughtAgainBeforeAnythingIsSwitched() {
        FencingDevice device = clients.searching(new Identity(Optional.of(ENROLLED), Optional.empty()));
        device.read(limit());
        Computer stranger = service.add("2", UUID.randomUUID());
        Computer moved = service.add("4", ENROLLED);

        device.requestOff(limit());

        assertThat(stranger.powered).isTrue();
        assertThat(moved.powered).isFalse();
    }

    @Test
    void redirectToASlashIsFollowedWithTheSameMethodAndRemembered() {
        service.wantsSlashes = true;
        FencingDevice device = device(password());
        device.requestOff(limit());
        service.requests.clear();

        assertThat(device.read(limit()).power()).isEqualTo(PowerState.OFF);
        assertThat(service.requests).hasSize(1);
    }

    @Test
    void passwordIsSentToTheLoginAndNowhereElse() {
        device(password()).requestOff(limit());

        assertThat(service.count("POST /redfish/v1/SessionService/Sessions")).isEqualTo(1);
        assertThat(service.count(RESET)).isEqualTo(1);
    }

    @Test
    void newPasswordOfTheFileIsUsedWithoutARestart() throws IOException {
        Path file = password("wrong");
        FencingDevice device = device(file);
        assertThat(device.read(limit()).power()).isEqualTo(PowerState.UNKNOWN);

        Files.writeString(file, FakeRedfish.PASSWORD);

        assertThat(device.read(limit()).power()).isEqualTo(PowerState.ON);
    }

    @Test
    void refusedLoginIsToldWithoutThePasswordThatTheServiceRepeats() {
        PowerReading reading = device(password("wr0ng-one")).read(limit());

        assertThat(reading.words())
                .isEqualTo("login of drover: HTTP 401 (Login with (secret) is refused.) "
                        + "(expected: a user that may log in, and the right password)");
    }

    @Test
    void systemOfAnotherIdentityIsNeitherBelievedNorSwitched() {
        system.reset("ForceOff");
        FencingDevice device =
                clients.at("/redfish/v1/Systems/1", new Identity(Optional.of(ENROLLED), Optional.empty()));

        PowerReading reading = device.read(limit());

        assertThat(reading.power()).isEqualTo(PowerState.UNKNOWN);
        assertThat(reading.words())
                .startsWith("not the configured system: /redfish/v1/Systems/1: its UUID is '4C4C4544-0042-3510")
                .endsWith("(expected: " + ENROLLED + ")");
        assertThatExceptionOfType(FencingException.class).isThrownBy(() -> device.requestOff(limit()));
        assertThat(service.systems.get("1").powered).isTrue();
    }

    @Test
    void allThatWasEnrolledMustMatch() {
        assertThat(clients.at("/redfish/v1/Systems/2", new Identity(Optional.of(ENROLLED), Optional.of("S1")))
                        .read(limit())
                        .power())
                .isEqualTo(PowerState.ON);
        assertThat(clients.at("/redfish/v1/Systems/2", new Identity(Optional.of(ENROLLED), Optional.of("S2")))
                        .read(limit())
                        .power())
                .isEqualTo(PowerState.UNKNOWN);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 100})
    void systemIsFoundByItsIdentityOnWhateverPage(int pageSize) {
        service.pageSize = pageSize;
        FencingDevice device = clients.searching(new Identity(Optional.of(ENROLLED), Optional.empty()));

        device.requestOff(limit());

        assertThat(device.read(limit()).power()).isEqualTo(PowerState.OFF);
        assertThat(system.powered).isFalse();
        assertThat(service.systems.get("1").powered).isTrue();
        assertThat(service.systems.get("3").powered).isTrue();
    }

    @Test
    void identityThatNobodyOrSeveralHaveIsNobody() {
        assertThat(clients.searching(new Identity(Optional.of(UUID.randomUUID()), Optional.empty()))
                        .read(limit())
                        .words())
                .startsWith("it belongs to another server (expected: one system that has UUID ");
        assertThat(clients.searching(new Identity(Optional.empty(), Optional.of("S1")))
                        .read(limit())
                        .words())
                .startsWith("several of its systems match (expected: one system that has"
                        + " SerialNumber S1); it has SerialNumber 'S1', UUID '4C4C");
    }

    @Test
    void acknowledgedOffIsReadAsOnUntilTheSystemIsOff() {
        system.readingsUntilOff = 4;
        FencingDevice device = device(password());

        device.requestOff(limit());

        assertThat(device.read(limit()).power()).isEqualTo(PowerState.ON);
        assertThat(system.powered).isTrue();
        try (FencingDevices fencing = fencing(device)) {
            assertThat(fencing.powerOff(NODE).power()).isEqualTo(PowerState.OFF);
        }
        assertThat(system.powered).isFalse();
    }

    @Test
    void systemThatTakesTheOrderAndStaysOnIsNeverOff() {
        system.stuck = true;
        FencingDevice device = device(password());
        try (FencingDevices fencing = fencing(device, Duration.ofSeconds(1))) {
            PowerReading reading = fencing.powerOff(NODE);

            assertThat(reading.power()).isEqualTo(PowerState.ON);
            assertThat(reading.words())
                    .contains("level 1 accepted the power-off command, but the host is not off after 1000 ms");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PoweringOff", "PoweringOn", "Paused"})
    void stateBetweenOnAndOffIsOn(String state) {
        system.powerState = state;

        assertThat(device(password()).read(limit()).power()).isEqualTo(PowerState.ON);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "off", "OFF", "Unknown", "null"})
    void stateThatTheSchemaDoesNotKnowProvesNothing(String state) {
        system.powerState = state;

        PowerReading reading = device(password()).read(limit());

        assertThat(reading.power()).isEqualTo(PowerState.UNKNOWN);
        assertThat(reading.words()).contains("PowerState '" + state + "' (expected: On or Off)");
    }

    /** A blade that its chassis does not see any more may run on. */
    @Test
    void systemThatIsNotSeenIsNotTakenForOff() {
        system.powerState = "Off";
        system.state = "Absent";

        PowerReading reading = device(password()).read(limit());

        assertThat(reading.power()).isEqualTo(PowerState.UNKNOWN);
        assertThat(reading.words()).contains("Absent");
    }

    @Test
    void orderWhoseAnswerGotLostIsReadBack() {
        service.dropResets.set(1);
        service.droppedResetIsFollowed = true;
        try (FencingDevices fencing = fencing(device(password()))) {
            assertThat(fencing.powerOff(NODE).power()).isEqualTo(PowerState.OFF);
        }
        assertThat(system.powered).isFalse();
        assertThat(service.count(RESET)).isEqualTo(1);
    }

    @Test
    void orderThatGotLostIsGivenOnceMore() {
        service.dropResets.set(1);
        try (FencingDevices fencing = fencing(device(password()))) {
            assertThat(fencing.powerOff(NODE).power()).isEqualTo(PowerState.OFF);
        }
        assertThat(system.powered).isFalse();
        assertThat(service.count(RESET)).isEqualTo(2);
    }

    @Test
    void softResetIsNoSubstituteForAHardOne() {
        system.resets = List.of("GracefulShutdown", "On");

        assertThatExceptionOfType(FencingException.class)
                .isThrownBy(() -> device(password()).requestOff(limit()))
                .withMessage("/redfish/v1/Systems/2 offers the resets [GracefulShutdown, On]"
                        + " (expected: one of [ForceOff])");
        assertThat(service.count(RESET)).isZero();
    }

    @Test
    void resetsThatAreDescribedElsewhereOrNowhereAreUsed() {
        service.resetIsDescribedElsewhere = true;
        device(password()).requestOff(limit());
        assertThat(system.powered).isFalse();

        service.resetIsDescribedElsewhere = false;
        system.resets = List.of();
        device(password()).requestOn(limit());
        assertThat(system.powered).isTrue();
    }

    @Test
    void linkThatLeadsAwayIsNotFollowed() {
        for (String target : List.of("https://127.0.0.1:1/x", "//127.0.0.1:1/x", "@127.0.0.1:1/x", "x", "/a b")) {
            system.target = target;

            assertThatExceptionOfType(FencingException.class)
                    .as(target)
                    .isThrownBy(() -> device(password()).requestOff(limit()))
                    .withMessageContaining("(expected: an absolute path)");
        }
        assertThat(system.powered).isTrue();
    }

    @ParameterizedTest
    @EnumSource(Strange.class)
    void serviceThatHasLostItsWayProvesNothingInTime(Strange how) {
        service.strange = Optional.of(how);
        FencingDevice device = device(password());
        // The redirects must end by their own limit. On a busy machine, four requests can take over five seconds.
        Duration deadline = Duration.ofSeconds(how == Strange.REDIRECTS ? 20 : 5);
        long begun = System.nanoTime();

        PowerReading reading = device.read(MonotonicClock.SYSTEM.in(deadline));

        assertThat(reading.power()).isEqualTo(PowerState.UNKNOWN);
        assertThat(reading.words()).doesNotContain(FakeRedfish.PASSWORD);
        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(20));
        assertThat(service.requests).hasSize(how == Strange.REDIRECTS ? 4 : 1);
    }

    @Test
    void certificateOfAnotherAuthorityIsRefusedBeforeAnythingIsSent() throws Exception {
        // It has the same name: only the signature tells the two apart.
        SelfSigned other = SelfSigned.of(folder, "ip:127.0.0.1");

        PowerReading reading = clients.trusting(new Trust.CaFile(other.pem())).read(limit());

        assertThat(reading.power()).isEqualTo(PowerState.UNKNOWN);
        assertThat(reading.words()).contains("the service is not trusted: PKIX path validation failed");
        assertThat(service.requests).isEmpty();
    }

    @Test
    void certificateForAnotherHostIsRefusedBeforeAnythingIsSent() throws Exception {
        SelfSigned elsewhere = SelfSigned.of(folder, "dns:bmc7.example,ip:127.0.0.7");
        try (FakeRedfish impostor = new FakeRedfish(elsewhere.having(Optional.empty()))) {
            FencingDevice device = clients.device(impostor.url(), new Trust.CaFile(elsewhere.pem()));

            assertThat(device.read(limit()).words()).contains("No subject alternative names matching IP address");
            assertThat(impostor.requests).isEmpty();
        }
    }

    @Test
    void pinnedCertificateIsTrustedWhateverItsNamesAndNoOtherIs() throws Exception {
        SelfSigned elsewhere = SelfSigned.of(folder, "dns:bmc7.example");
        try (FakeRedfish pinned = new FakeRedfish(elsewhere.having(Optional.empty()))) {
            pinned.add("2", ENROLLED);

            assertThat(clients.device(pinned.url(), new Trust.Fingerprint(elsewhere.fingerprint()))
                            .read(limit())
                            .power())
                    .isEqualTo(PowerState.ON);
            pinned.requests.clear();
            assertThat(clients.device(pinned.url(), new Trust.Fingerprint(certificate.fingerprint()))
                            .read(limit())
                            .words())
                    .contains("fingerprint " + elsewhere.fingerprint())
                    .contains("(expected: " + certificate.fingerprint());
            assertThat(pinned.requests).isEmpty();
        }
    }

    @Test
    void fileWithoutCertificatesIsAMistakeAndNoTrust() throws IOException {
        Path empty = Files.writeString(folder.resolve("empty.pem"), "\n");

        assertThat(clients.trusting(new Trust.CaFile(empty)).read(limit()).words())
                .startsWith("CA file " + empty + ": has no certificates that can be read (expected: PEM)");
        assertThat(clients.trusting(new Trust.CaFile(folder.resolve("none")))
                        .read(limit())
                        .words())
                .contains("none does not exist");
    }

    @Test
    void ordersOfManyComeToTheControllerOneAtATime() throws Exception {
        assertThat(switchOffByMany()).containsOnly(PowerState.OFF);

        assertThat(service.sessionsMost).hasValue(1);
        assertThat(service.count(RESET)).isEqualTo(1);
    }

    @Override
    protected String rightPassword() {
        return FakeRedfish.PASSWORD;
    }

    @Override
    protected FencingDevice device(Path passwordFile) {
        return clients.device(
                service.url(), passwordFile, clients.trust(), Optional.of("/redfish/v1/Systems/2"), clients.identity());
    }

    @Override
    protected FencingDevice deadDevice(Path passwordFile) {
        service.strange = Optional.of(Strange.HANGS_IN_THE_BODY);
        return device(passwordFile);
    }

    @Override
    protected boolean hasPower() {
        return system.powered;
    }
}
