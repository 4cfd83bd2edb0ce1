package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import org.junit.jupiter.api.Test;

class KnownRecordTest {
    private static final VmId VM = new VmId("vm1");
    private static final VmRecord RECORD =
            VmRecord.added(VmSpec.of(VM, 1L << 30).knownAs("A", "a.vmcx"), DesiredState.RUNNING);
    private static final NodeId SELF = new NodeId("hv1");

    private final KnownRecord known = new KnownRecord();

    @Test
    void aGuestIsNotUnmanagedWhileItsRecordIsExpected() {
        known.notFound();
        assertThat(known.isAbsent()).isTrue();

        known.expected();
        assertThat(known.isUnknown()).isTrue();

        known.found(new ReadRecord(RECORD), 1, SELF);
        known.expected();
        assertThat(known.isUnknown()).isFalse();
        assertThat(known.isAbsent()).isFalse();
    }

    @Test
    void aLateAnswerDoesNotMakeTheRecordLessFresh() {
        known.found(new ReadRecord(RECORD), 7, SELF);
        known.found(new ReadRecord(RECORD), 3, SELF);
        assertThat(known.request()).isEqualTo(7);
    }
}
