package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

class LookalikesTest {
    private static final VmId VM = new VmId("vm1");
    private static final DefinitionPath FIRST = new DefinitionPath("\\\\fs\\vms", "A", "");
    private static final VmRecord RECORD = VmRecord.added(
            VmSpec.of(VM, 1L << 30).knownAs("A", FIRST.next(1, "a").file()), DesiredState.RUNNING);
    private static final GuestStatus COPY = new GuestStatus(VM, GuestState.RUNNING, 0, false, "", "A", "b.vmcx", false);

    private final Lookalikes others = new Lookalikes();

    @Test
    void aCopyThatSomebodyStartsHasNotComeByALiveMigration() {
        others.see(List.of(COPY.in(GuestState.OFF)), RECORD);
        others.see(List.of(COPY), RECORD);
        assertThat(others.state()).isEqualTo(Lookalikes.State.RESTING_COPY);
    }

    @Test
    void theyAreReportedOnceWhenTheVmHasARecord() {
        assertThat(others.see(List.of(COPY), null)).isFalse();
        assertThat(others.see(List.of(COPY), RECORD)).isTrue();
        assertThat(others.see(List.of(COPY), RECORD)).isFalse();
    }
}
