package io.drover.hyperv.management;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicationReaderTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Microsoft:ab\\C\\0\\1\\L",
                "<PROPERTY NAME=\"InstanceID\"><VALUE>Microsoft:AB\\C\\0\\1\\L</VALUE></PROPERTY>",
                "Msvm_StorageAllocationSettingData.InstanceID=\"Microsoft:AB\\\\C\\\\0\\\\1\\\\L\""
            })
    void anIncludedDiskIsRecognizedInEachForm(String included) {
        Map<String, String> disks =
                Map.of("Microsoft:AB\\C\\0\\1\\L", "system.vhdx", "Microsoft:AB\\C\\0\\10\\L", "swap.vhdx");
        assertThat(ReplicationReader.excluded(disks, List.of(included))).containsExactly("swap.vhdx");
    }
}
