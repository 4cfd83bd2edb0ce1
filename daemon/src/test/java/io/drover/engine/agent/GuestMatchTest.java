package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.CopyReport;
import io.drover.model.vm.Assignment;
import io.drover.model.vm.AssignmentRole;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmRecordBuilder;
import io.drover.model.vm.VmSpec;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class GuestMatchTest {
    private static final VmId VM = new VmId("vm1");
    private static final VmRecord RECORD =
            VmRecord.added(VmSpec.of(VM, 1L << 30).knownAs("A", "a.vmcx"), DesiredState.RUNNING);
    private static final GuestStatus COPY = new GuestStatus(VM, GuestState.RUNNING, 0, false, "", "A", "b.vmcx", false);
    private static final NodeId SELF = new NodeId("hv1");
    private final KnownRecord known = new KnownRecord();

    private final GuestMatch match = new GuestMatch(known, new Presence());

    @Test
    void aGuestThatOnlyHasTheNameIsDroppedWhenTheRecordComes() {
        match.see(List.of(COPY));
        assertThat(match.state()).isEqualTo(GuestMatch.State.PRESUMED);

        known.found(new ReadRecord(RECORD), 1, SELF);
        assertThat(match.compareWithRecord()).isTrue();
        assertThat(match.state()).isEqualTo(GuestMatch.State.ABSENT);

        match.see(List.of(COPY));
        assertThat(match.hasCopy()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "PROMOTED"})
    void aCopyThatTheRecordListsIsReportedWithoutAnotherPoll(ReplicationRole role) {
        VmRecord record = RECORD.withOtherCopies(List.of(new OtherCopy(SELF, OtherCopy.State.OUTDATED, Instant.EPOCH)));
        match.see(List.of(COPY.withReplicationRole(role)));

        known.found(new ReadRecord(record), 1, SELF);
        match.follow(record, SELF);
        match.compareWithRecord();

        assertThat(match.hasCopy()).isTrue();
        assertThat(match.copyReport()).contains(new CopyReport(GuestState.RUNNING, "b.vmcx", role));
    }

    @ParameterizedTest
    @CsvSource({"HV2, false", "HV1, true"})
    void afterAFailoverAGuestWithOtherFilesIsTheVmOnlyIfThatWasSeenHere(String lastSeenOn, boolean isTheVm) {
        VmSpec spec = RECORD.spec();
        VmRecord record = VmRecordBuilder.builder(
                        RECORD.withSpec(spec.withTraits(spec.traits().withHost(lastSeenOn))))
                .phase(new Phase.Placed(SELF, 1))
                .generation(2)
                .failures(List.of(VmFailure.failover(Instant.EPOCH, new NodeId("hv2"), 1)))
                .build();
        known.assign(new Assignment(VM, record.generation(), record.revision(), AssignmentRole.OWNER));
        known.found(new ReadRecord(record), 1, SELF);
        match.follow(record, SELF);
        match.hostIs("hv1");

        match.see(List.of(COPY));

        assertThat(match.state() == GuestMatch.State.IDENTIFIED).isEqualTo(isTheVm);
        assertThat(match.hasCopy()).isNotEqualTo(isTheVm);
    }

    @Test
    void anIdentifiedGuestStaysTheVmWhenItsFilesMove() {
        known.found(new ReadRecord(RECORD), 1, SELF);
        match.see(List.of(COPY.withDefinition("a.vmcx")));
        match.see(List.of(COPY));
        assertThat(match.guest()).isEqualTo(COPY);
        assertThat(match.hasCopy()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"a.vmcx, false, false", "b.vmcx, false, true", "a.vmcx, true, true"})
    void aSecondGuestIsACopyIfItHasFilesOfItsOwn(String ownersDefinition, boolean isLocal, boolean isCopy) {
        known.found(new ReadRecord(RECORD), 1, SELF);
        match.see(List.of(COPY.withDefinition("a.vmcx")));
        VmSpec spec = RECORD.spec().knownAs("A", ownersDefinition);
        List<MobilityLimit> limits = isLocal ? List.of(MobilityLimit.LOCAL_FILES) : List.of();
        VmRecord doubled = RECORD.withSpec(spec.withTraits(spec.traits().withMobilityLimits(limits)))
                .withOutsideAct(OutsideAct.Kind.DOUBLED, SELF);

        known.found(new ReadRecord(doubled), 2, SELF);
        match.follow(doubled, SELF);

        assertThat(match.compareWithRecord()).isEqualTo(isCopy);
        assertThat(match.copyReport().isPresent()).isEqualTo(isCopy);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aConflictingCopyIsTakenForAVanishedVmOnlyIfThatCouldHaveMigratedLive(boolean wasOff) {
        VmRecord record = RECORD.takenAwayFrom(new NodeId("hv2"), wasOff)
                .withOtherCopies(List.of(new OtherCopy(SELF, OtherCopy.State.CONFLICTING, Instant.EPOCH)));
        known.found(new ReadRecord(record), 1, SELF);
        match.follow(record, SELF);

        match.see(List.of(COPY));

        assertThat(match.hasCopy()).isEqualTo(wasOff);
    }
}
