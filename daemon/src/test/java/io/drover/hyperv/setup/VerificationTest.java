package io.drover.hyperv.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.drover.config.MigrationNetwork;
import io.drover.config.MigrationSettings;
import io.drover.config.MigrationSettings.Authentication;
import io.drover.config.MigrationSettings.Performance;
import io.drover.config.SettingDifference;
import io.drover.model.Finding;
import io.drover.model.Finding.Effect;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerificationTest {
    private static final MigrationSettings RIGHT = new MigrationSettings(
            true,
            Authentication.KERBEROS,
            false,
            Performance.COMPRESSION,
            2,
            2,
            List.of(new MigrationNetwork("10.1.0.0/24", 0)));

    /** A host that is as it has to be, and what a test changes of it. */
    private static final class Host {
        private String domain = "corp.example";
        private String version = "10.0.20348";
        private String maker = "GenuineIntel";
        private MigrationSettings settings = RIGHT;
        private List<SettingDifference> differences = List.of();
        private List<String> listeners = List.of("10.1.0.1");
        private List<String> reachable = List.of("10.1.0.1");
        private Set<String> switches = Set.of("vm");
        private Map<String, String> vmVersions = Map.of("vm1", "9.0", "vm2", "10.0");
        private Duration clockAhead = Duration.ofMillis(30);
        private Optional<Boolean> hasCredentialGuard = Optional.of(false);
        private List<String> folders = List.of();
        private List<String> starting = List.of();

        private HostView view(String name) {
            return new HostView(
                    name + ":5986",
                    domain.isEmpty() ? name : name + "." + domain,
                    domain,
                    version,
                    maker,
                    settings,
                    differences,
                    listeners,
                    reachable,
                    switches,
                    Set.of("vm"),
                    vmVersions,
                    clockAhead,
                    hasCredentialGuard,
                    false,
                    folders,
                    starting);
        }
    }

    private static List<Finding<String>> findings(UnaryOperator<Host> change, Movability... trials) {
        return Verification.of(List.of(change.apply(new Host()).view("hv1"), new Host().view("hv2")), List.of(trials))
                .stream()
                .filter(each -> each.effect() != Effect.NONE)
                .toList();
    }

    @Test
    void hostsThatAreRightHaveNothingInTheWay() {
        assertThat(findings(host -> host)).isEmpty();
    }

    @Test
    void aHostIsBlockedByWhatKeepsItsVmsFromMoving() {
        assertThat(findings(host -> {
                    host.settings = new MigrationSettings(
                            false, Authentication.CREDSSP, false, Performance.SMB, 2, 2, RIGHT.networks());
                    host.hasCredentialGuard = Optional.of(true);
                    host.listeners = List.of();
                    host.clockAhead = Duration.ofMinutes(-6);
                    host.folders = List.of("folder \\\\fs\\vms: access was denied");
                    return host;
                }))
                .filteredOn(each -> each.peer().isEmpty())
                .extracting(Finding::kind, Finding::effect)
                .containsExactly(
                        tuple("enabled", Effect.DEFEATS),
                        tuple("authentication", Effect.DEFEATS),
                        tuple("networks", Effect.DEFEATS),
                        tuple("clock", Effect.DEFEATS),
                        tuple("storage", Effect.DEFEATS));
    }

    @Test
    void credSspIsToldApartWhereCredentialsAreGuarded() {
        MigrationSettings credSsp =
                new MigrationSettings(true, Authentication.CREDSSP, false, Performance.SMB, 2, 2, RIGHT.networks());

        assertThat(findings(host -> {
                    host.settings = credSsp;
                    host.hasCredentialGuard = Optional.of(true);
                    return host;
                }))
                .first()
                .extracting(Finding::text)
                .asString()
                .contains("Credential Guard");
        assertThat(findings(host -> {
                    host.settings = credSsp;
                    host.hasCredentialGuard = Optional.empty();
                    return host;
                }))
                .first()
                .extracting(Finding::text)
                .asString()
                .contains("signed in");
    }

    @Test
    void whatIsOnlyToBeLookedAtDoesNotBlock() {
        List<Finding<String>> findings = findings(host -> {
            host.differences = List.of(new SettingDifference("migrations", "1", "2"));
            host.clockAhead = Duration.ofSeconds(20);
            host.starting = List.of("vm1");
            host.reachable = List.of();
            return host;
        });

        assertThat(findings).extracting(Finding::kind).containsExactly("networks", "settings", "clock", "start action");
        assertThat(findings)
                .extracting(Finding::effect)
                .containsExactly(Effect.UNCHECKED, Effect.WARNS, Effect.WARNS, Effect.WARNS);
    }

    @Test
    void aHostOfAWorkgroupCannotBeTheEndOfAMove() {
        assertThat(findings(host -> {
                    host.domain = "";
                    return host;
                }))
                .filteredOn(each -> each.peer().isEmpty())
                .singleElement()
                .satisfies(each -> {
                    assertThat(each.kind()).isEqualTo("domain");
                    assertThat(each.subject()).isEqualTo("hv1");
                    assertThat(each.effect()).isEqualTo(Effect.DEFEATS);
                });
    }

    @Test
    void vmsThatAreTooNewForATargetAreTold() {
        List<Finding<String>> findings = findings(host -> {
            host.version = "10.0.17763";
            return host;
        });

        assertThat(findings)
                .filteredOn(each -> each.kind().equals("VM versions"))
                .singleElement()
                .satisfies(each -> {
                    assertThat(each.subject()).isEqualTo("hv2.corp.example");
                    assertThat(each.effect()).isEqualTo(Effect.DEFEATS);
                    assertThat(each.text())
                            .contains("up to 9.0")
                            .contains("'vm2' (10.0)")
                            .doesNotContain("vm1");
                });
        assertThat(findings(host -> {
                    host.version = "10.0.99999";
                    return host;
                }))
                .as("of a Windows that is not known nothing is said")
                .noneMatch(each -> each.kind().equals("VM versions"));
    }

    @Test
    void aPairIsBlockedInTheDirectionThatCannotBeGone() {
        assertThat(findings(host -> {
                    host.switches = Set.of("other");
                    return host;
                }))
                .singleElement()
                .satisfies(each -> {
                    assertThat(each.subject()).isEqualTo("hv2.corp.example");
                    assertThat(each.peer()).contains("hv1.corp.example");
                    assertThat(each.effect()).isEqualTo(Effect.DEFEATS);
                    assertThat(each.text()).contains("'vm'").contains("'other'");
                });
        assertThat(findings(host -> {
                    host.maker = "AuthenticAMD";
                    return host;
                }))
                .hasSize(2)
                .allMatch(each -> each.effect() == Effect.DEFEATS && each.kind().equals("processors"));
        assertThat(findings(host -> {
                    host.version = "10.0.17763";
                    return host;
                }))
                .extracting(Finding::subject, Finding::kind)
                .containsExactly(tuple("hv2.corp.example", "version"), tuple("hv2.corp.example", "VM versions"));
        assertThat(findings(host -> {
                    host.domain = "else.example";
                    return host;
                }))
                .hasSize(2)
                .allMatch(each -> each.kind().equals("domain"));
    }

    @Test
    void trialsOfMovesAreTold() {
        String source = "hv1.corp.example";
        String target = "hv2.corp.example";

        assertThat(findings(host -> host, new Movability(source, target, Movability.Outcome.POSSIBLE, "vm1", "", "")))
                .isEmpty();
        assertThat(findings(
                        host -> host,
                        new Movability(
                                source, target, Movability.Outcome.IMPOSSIBLE, "vm1", "no credentials", "delegate")))
                .containsExactly(Finding.of("trial move", Effect.DEFEATS, "no credentials", "delegate")
                        .about(source)
                        .withPeer(target));
        assertThat(findings(
                        host -> host,
                        new Movability(source, target, Movability.Outcome.OWN_OBSTACLE, "vm1", "an ISO", "eject it"),
                        new Movability(source, target, Movability.Outcome.POSSIBLE, "vm2", "", "")))
                .singleElement()
                .satisfies(each -> {
                    assertThat(each.effect()).isEqualTo(Effect.WARNS);
                    assertThat(each.text()).contains("an ISO").contains("this affects only that VM");
                });
        assertThat(findings(
                        host -> host,
                        new Movability(source, target, Movability.Outcome.NOT_TRIED, "", "the source has no VM", "")))
                .singleElement()
                .satisfies(each -> {
                    assertThat(each.effect()).isEqualTo(Effect.UNCHECKED);
                    assertThat(each.text())
                            .startsWith("the source has no VM")
                            .contains("delegation", "6600", "storage");
                    assertThat(each.remedy()).contains("New-VM", "Remove-VM");
                });
    }

    @ParameterizedTest
    @CsvSource({"10.0.17763, 10.0.20348, true", "10.0.20348, 10.0.20348, false", "10.0.26100, 10.0.9999, false"})
    void versionsAreComparedAsNumbers(String version, String than, boolean isOlder) {
        assertThat(PairVerification.isOlder(version, than)).isEqualTo(isOlder);
    }
}
