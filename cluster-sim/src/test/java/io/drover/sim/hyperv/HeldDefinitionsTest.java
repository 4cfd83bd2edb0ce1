package io.drover.sim.hyperv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.storage.Sharing;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How hosts hold the files of a VM, and follow what others do to them. */
class HeldDefinitionsTest extends DefinitionImportFixture {
    private static final String OWN = "Microsoft:" + VM;

    /** Prints which lock it gets on each file, as an agent's process does. */
    public static final class LockProbe {
        private LockProbe() {}

        public static void main(String[] files) throws IOException {
            for (String file : files) {
                try (FileChannel channel =
                        FileChannel.open(Path.of(file), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                    if (channel.tryLock() != null) {
                        System.out.println("FREE");
                    } else {
                        System.out.println(channel.tryLock(0, Long.MAX_VALUE, true) != null ? "READABLE" : "EXCLUSIVE");
                    }
                }
            }
        }
    }

    private static List<String> probe(Path... files) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), LockProbe.class.getName()));
        List.of(files).forEach(each -> command.add(each.toString()));
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        try (var said = builder.start().inputReader()) {
            return said.lines().toList();
        }
    }

    private Path disk() {
        return path(EmulatedHosts.spec(1).disk());
    }

    @Test
    @Tag("integration")
    void anotherProcessSeesTheHandlesUntilTheFileServerClosesThem() throws IOException {
        hosts.site().fileServer().keepHandles(Duration.ofSeconds(30));
        var _ = checkpoint(hv1, 2);
        hands("HV1").rename("saved again");
        assertThat(hosts.losses()).isEmpty();
        Path[] files = {file(ROOT, ".vmcx"), file(ROOT, ".vmgs"), disk()};

        hosts.powerOff("HV1");
        advance(29);
        assertThat(probe(files)).containsExactly("READABLE", "READABLE", "EXCLUSIVE");
        advance(2);
        assertThat(probe(files)).containsExactly("FREE", "FREE", "FREE");
    }

    @Test
    @Tag("integration")
    void aLockThatSomebodyIsInTheWayOfIsTakenLater() throws IOException {
        change(hv1, 3);
        try (FileChannel channel = FileChannel.open(disk(), StandardOpenOption.WRITE)) {
            assertThat(channel.tryLock()).isNotNull();
            change(hv1, 2);
        }

        advance(1);

        assertThat(probe(disk())).containsExactly("EXCLUSIVE");
    }

    @ParameterizedTest
    @CsvSource({
        "REMOVAL_LATE, READABLE, 32779",
        "DEFINITION_EXCLUSIVE, EXCLUSIVE, 32779",
        "DEFINITION_RENAMABLE, FREE, 32779",
        "DEFINITION_IMPORTABLE_TWICE, READABLE, 4096"
    })
    void aRegisteredDefinitionIsSharedAsTheFormSays(Misbehaviour form, Sharing sharing, int code) {
        forms(form);

        assertThat(ENDINGS).map(each -> hosts.sharingOf(file(ROOT, each))).containsOnly(sharing);
        assertThat(importFrom(hv2, ROOT).returnValue()).isEqualTo(code);
    }

    @Test
    void aCopyKeepsSavedMemoryAndGuestStateFollowsIt() throws IOException {
        change(hv1, 6);
        copy(ROOT, COPY);

        register(hv2, COPY);

        assertThat(hv2.enabledState(VM)).contains("6");
        assertThat(setting(hv2, OWN, "GuestStateDataRoot")).isEqualTo(COPY);
        change(hv2, 2);
        assertThat(hosts.truth().restarts(VM)).isZero();
        assertThat(hosts.losses()).isEmpty();
    }

    @Test
    void guestStateCannotBePlacedAndMayKeepItsOldPath() throws IOException {
        forms(Misbehaviour.GUEST_STATE_KEEPS_PATH);
        hosts.powerOff("HV1");
        copy(ROOT, COPY);
        rename(ROOT, "", ".retired");
        assertThat(ended(hv2, importFrom(hv2, COPY))).isEqualTo("7");

        assertThat(hv2.management("ModifySystemSettings", roots("SystemSettings", COPY, "GuestState"))
                        .text())
                .contains(Long.toString(0x80041008L));

        String planned = Caller.vm("PlannedSystem", "Msvm_PlannedComputerSystem", VM);
        assertThat(ended(hv2, hv2.management("RealizePlannedSystem", planned))).isEqualTo("7");
        assertThat(setting(hv2, OWN, "GuestStateDataRoot")).isEqualTo(ROOT);
        assertThat(ended(hv2, hv2.requestState(VM, 2))).isEqualTo("10");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRegistrationFollowsItsFilesAndNeverMakesThemAgain(boolean needsRestart) throws IOException {
        forms(Misbehaviour.DEFINITION_RENAMABLE);
        hosts.misbehave("HV1", Misbehaviour.RECOVERY_NEEDS_RESTART, needsRestart);

        rename(ROOT, "", ".retired");
        change(hv1, 3);
        assertThat(isCritical(hv1)).isTrue();
        assertThat(ENDINGS).noneMatch(each -> Files.exists(file(ROOT, each)));

        rename(ROOT, ".retired", "");
        advance(1);
        assertThat(isCritical(hv1)).isEqualTo(needsRestart);
        hosts.restartService("HV1");
        change(hv1, 2);
        assertThat(hosts.losses()).isEmpty();
    }

    @Test
    void aMissingDefinitionHasItsForms() throws IOException {
        failOver(true);
        assertThat(hv1.enabledState(VM)).contains("3");
        assertThat(setting(hv1, OWN, "ConfigurationDataRoot")).isEqualTo(ROOT);

        forms(Misbehaviour.MISSING_DEFINITION_SAVED, Misbehaviour.MISSING_DEFINITION_PATHLESS);
        assertThat(hv1.enabledState(VM)).contains("6");
        assertThat(hv1.requestState(VM, 3).returnValue()).isEqualTo(32775);
        assertThat(setting(hv1, OWN, "ConfigurationDataRoot")).isEmpty();

        forms(Misbehaviour.MISSING_DEFINITION_UNLISTED);
        hosts.powerOff("HV2");
        assertThat(hv1.enabledState(VM)).isEmpty();
        assertThat(ended(hv1, importFrom(hv1, COPY))).isEqualTo("10");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anImportKeepsOrLosesReferencePoints(boolean loses) throws IOException {
        hosts.misbehave("HV2", Misbehaviour.REFERENCE_POINTS_LOST, loses);
        String input = Caller.vm("AffectedSystem", "Msvm_ComputerSystem", VM)
                + "<p:ReferencePointType>1</p:ReferencePointType>";
        assertThat(hv1.service("Msvm_VirtualSystemReferencePointService", "CreateReferencePoint", input)
                        .returnValue())
                .isZero();

        failOver(true);

        assertThat(hv2.query("SELECT * FROM Msvm_VirtualSystemReferencePoint")).hasSize(loses ? 0 : 1);
    }

    @Test
    void aHostWithoutStorageLosesItsMountAndThenItsHandles() throws IOException {
        hosts.site().fileServer().keepHandles(Duration.ofSeconds(30));
        Path seen = hosts.mounts("HV1").get("\\\\fs").resolve("vms/vm01/Virtual Machines/" + VM + ".vmcx");
        assertThat(hosts.sharingOf(seen)).isEqualTo(Sharing.READABLE);

        misbehave(Misbehaviour.STORAGE_GONE);
        hands("HV1").stallStorage();

        assertThat(seen).doesNotExist();
        assertThatIOException().isThrownBy(() -> Files.createDirectories(seen.resolveSibling("new")));
        assertThat(hosts.mounts("HV2").get("\\\\fs").resolve("vms")).isDirectory();
        advance(29);
        assertThat(hosts.sharingOf(disk())).isEqualTo(Sharing.EXCLUSIVE);
        advance(2);
        assertThat(List.of(disk(), file(ROOT, ".vmcx"))).map(hosts::sharingOf).containsOnly(Sharing.FREE);

        hosts.misbehave("HV1", Misbehaviour.STORAGE_GONE, false);
        hands("HV1").returnStorage();
        assertThat(hosts.sharingOf(seen)).isEqualTo(Sharing.READABLE);
        assertThat(hv1.enabledState(VM)).contains("2");
        hosts.powerOff("HV1");
        assertThat(seen).doesNotExist();
    }
}
