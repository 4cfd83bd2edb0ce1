package io.drover.model.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MachineSpecTest {
    private static MachineSpec withAddress(String address) {
        return MachineSpec.of("", "", "", "", List.of(address));
    }

    @Test
    void emptyWordsAreTheDefaults() {
        assertThat(MachineSpec.of("", "", "", "", List.of())).isEqualTo(MachineSpec.DEFAULT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"00:15:5d:0a:0b:0c", "00-15-5D-0A-0B-0C", "00155D0A0B0C"})
    void addressIsReadAsLinuxWindowsAndHypervWriteIt(String address) {
        assertThat(withAddress(address).macAddresses()).containsExactly("00:15:5d:0a:0b:0c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"01:00:5e:00:00:01", "00:00:00:00:00:00", "52:54:00:12:34", "52:54:00:12:34:56,id=x", ""})
    void addressThatNoCardCanHaveIsRefused(String address) {
        assertThatThrownBy(() -> withAddress(address)).hasMessageContaining("expected: a unicast address");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pc", "q35", "pc-q35-7.2,accel=kvm"})
    void typeWithoutAVersionIsRefused(String type) {
        assertThatThrownBy(() -> MachineSpec.of(type, "", "", "", List.of())).hasMessageContaining("with a version");
    }

    @ParameterizedTest
    @ValueSource(strings = {"host", "max", "Nehalem,+avx"})
    void processorThatDiffersBetweenHostsIsRefused(String processor) {
        assertThatThrownBy(() -> MachineSpec.of("", processor, "", "", List.of()))
                .hasMessageContaining("the same on every host");
    }

    @Test
    void unknownFirmwareIsRefusedWithTheChoices() {
        assertThatThrownBy(() -> MachineSpec.of("", "", "efi", "", List.of()))
                .hasMessage("firmware 'efi' (expected: bios or uefi)");
    }
}
