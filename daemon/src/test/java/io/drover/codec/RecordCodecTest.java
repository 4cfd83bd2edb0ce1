package io.drover.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.drover.coordination.CoordinationException;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.Purpose;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.vm.Assignments;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.SavedState;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.ClusterSettingsRecord;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.Provenance;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class RecordCodecTest {
    private static final RecordKey<VmRecord> VM = RecordKey.of(Samples.spec().id());
    private static final RecordKey<NodeRecord> NODE = RecordKey.of(Samples.HV1);
    /** Fields of a VM's record of which only one is set at a time. */
    private static final Set<String> PHASES = Set.of("assigned", "placed", "migrating", "stopped");
    /** False in a migration that failed, and all that can be true at a time is one of them. */
    private static final Set<String> OUTCOMES = Set.of("succeeded", "cancelled", "lost", "no_slot");

    record Sample<T>(RecordKey<T> key, T value) {}

    static Stream<Sample<?>> everyKind() {
        return Stream.of(
                new Sample<>(VM, Samples.vm(new Phase.Assigned(Samples.HV1))),
                new Sample<>(VM, Samples.vm(new Phase.Placed(Samples.HV1, 4))),
                new Sample<>(VM, Samples.vm(Samples.migrating())),
                new Sample<>(VM, Samples.vm(new Phase.Stopped(Optional.of(Samples.HV1)))),
                new Sample<>(NODE, Samples.node()),
                new Sample<>(new RecordKey<>(RecordKind.LIVE, "hv1"), Samples.live()),
                new Sample<>(RecordKey.assignmentsOf(Samples.HV1), Samples.assignments()),
                new Sample<>(RecordKey.CONFIG, Samples.settings()),
                new Sample<>(RecordKey.EPOCH, Samples.epoch()),
                new Sample<>(RecordKey.of(Samples.OPERATION), Samples.operation()));
    }

    static Stream<Sample<?>> bare() {
        return Stream.of(
                new Sample<>(VM, Samples.bareVm(new Phase.Stopped(Optional.empty()))),
                new Sample<>(VM, Samples.shutDownVm()),
                new Sample<>(VM, Samples.givenUpVm()),
                new Sample<>(VM, Samples.givenUpVm().withSpec(Samples.spec().asDiscovered())),
                new Sample<>(VM, Samples.givenUpVm().withSavedState(SavedState.BY_PERSON)),
                new Sample<>(VM, kept()),
                new Sample<>(VM, kept().withMemoryLost()),
                new Sample<>(NODE, NodeRecord.unseen(Samples.HV1, false)),
                new Sample<>(RecordKey.assignmentsOf(Samples.HV1), Assignments.none(Samples.HV1)),
                new Sample<>(RecordKey.CONFIG, ClusterSettings.UNSTORED),
                new Sample<>(RecordKey.of(Samples.OPERATION), Samples.bareOperation()));
    }

    @ParameterizedTest
    @MethodSource({"everyKind", "bare"})
    <T> void everyRecordComesBackAsItWas(Sample<T> sample) {
        byte[] stored = RecordCodec.encode(sample.key(), sample.value(), Samples.PROVENANCE, Optional.empty());

        assertThat(RecordCodec.decode(sample.key(), stored, 7)).isEqualTo(sample.value());
        assertThat(RecordCodec.provenance(sample.key(), stored)).isEqualTo(Samples.PROVENANCE);
    }

    /** A field that was added to the wire and forgotten in the mapping is found here. */
    @Test
    void everyFieldOfTheWireIsWritten() {
        VmRecord vm = Samples.vm(Samples.migrating());
        VmRecord saved = vm.withStopRequest(new StopRequest(Samples.OPERATION, StopRequest.Way.SAVE));
        VmRecord parked = vm.withStopRequest(new StopRequest(Samples.OPERATION, StopRequest.Way.PARK));
        VmRecord urgent = vm.withStopRequest(new StopRequest(Samples.OPERATION, StopRequest.Way.URGENT, true))
                .withStopForced()
                .withShutdownPending(true);
        assertThat(VmCodec.fromProto(VmCodec.toProto(urgent, Samples.PROVENANCE)))
                .isEqualTo(urgent);
        io.drover.proto.v1.VmRecord givenUp = VmCodec.toProto(Samples.givenUpVm(), Samples.PROVENANCE);
        // The ways of stopping exclude each other, as do the outside acts, so each is in a record of its own.
        io.drover.proto.v1.VmRecord both = VmCodec.toProto(vm, Samples.PROVENANCE).toBuilder()
                .mergeFrom(VmCodec.toProto(saved, Samples.PROVENANCE))
                .mergeFrom(VmCodec.toProto(parked, Samples.PROVENANCE))
                .mergeFrom(VmCodec.toProto(vm.withSpec(vm.spec().asDiscovered()), Samples.PROVENANCE))
                .mergeFrom(VmCodec.toProto(urgent, Samples.PROVENANCE))
                .setShutDownAt(VmCodec.toProto(Samples.shutDownVm(), Samples.PROVENANCE)
                        .getShutDownAt())
                .setLastGiveUp(givenUp.getLastGiveUp())
                .setSavedState(givenUp.getSavedState().toBuilder()
                        .mergeFrom(VmCodec.toProto(kept(), Samples.PROVENANCE).getSavedState())
                        .mergeFrom(VmCodec.toProto(kept().withMemoryLost(), Samples.PROVENANCE)
                                .getSavedState()))
                .addAllOtherCopies(givenUp.getOtherCopiesList())
                .build();
        Stream.of(
                        both,
                        NodeCodec.toProto(Samples.node(), Samples.PROVENANCE),
                        NodeCodec.toProto(Samples.live(), Samples.PROVENANCE),
                        NodeCodec.toProto(Samples.assignments(), Samples.PROVENANCE),
                        SettingsCodec.toProto(Samples.settings(), Samples.PROVENANCE),
                        EpochCodec.toProto(Samples.epoch(), Samples.PROVENANCE),
                        OperationCodec.toProto(Samples.operation(), Samples.PROVENANCE))
                .forEach(RecordCodecTest::assertEveryFieldSet);
    }

    private static VmRecord kept() {
        return Samples.givenUpVm().withSavedState(SavedState.BY_DROVER.keptBy(Samples.HV1));
    }

    /** That release may have started the VM, so the saved memory may no longer match the disks. */
    @Test
    void theKeeperOfSavedMemoryDoesNotOutlastAWriteByAnEarlierRelease() {
        io.drover.proto.v1.VmRecord stored = VmCodec.toProto(kept(), Samples.PROVENANCE);

        VmRecord read = VmCodec.fromProto(
                stored.toBuilder().setRevision(stored.getRevision() + 1).build());

        assertThat(read.savedState()).isEqualTo(SavedState.BY_DROVER);
    }

    @Test
    void everyOutcomeOfAMigrationComesBack() {
        for (MigrationResult.Outcome outcome : MigrationResult.Outcome.values()) {
            MigrationResult result = Samples.migration(outcome);
            assertThat(VmCodec.fromProto(VmCodec.toProto(result))).isEqualTo(result);
        }
    }

    @Test
    void everyWayOfStoppingComesBack() {
        for (StopRequest.Way way : StopRequest.Way.values()) {
            StopRequest request = new StopRequest(Samples.OPERATION, way);
            assertThat(VmCodec.fromProto(VmCodec.toProto(request))).isEqualTo(request);
        }
    }

    @Test
    void absentSettingsAreTheDefaults() {
        assertThat(SettingsCodec.fromProto(ClusterSettingsRecord.getDefaultInstance()))
                .isEqualTo(ClusterSettings.UNSTORED);
    }

    /** They were taken when lengths had no upper limits yet, and could not be opened any more otherwise. */
    @Test
    void storedLeasesBeyondTheLimitsComeBackAsTheLimits() {
        LeaseTerms year = PolicyCodec.fromProto(io.drover.proto.v1.LeaseTerms.newBuilder()
                .setDuration(Times.toProto(Duration.ofDays(365)))
                .setPauseBefore(Times.toProto(Duration.ofDays(2)))
                .setRenewEvery(Times.toProto(Duration.ofDays(1)))
                .build());
        assertThat(year.duration()).isEqualTo(Duration.ofHours(1));
        assertThat(year.renewEvery()).isEqualTo(Duration.ofMinutes(1));
        assertThat(year.pauseBefore()).isEqualTo(Duration.ofMinutes(58));
        assertThat(year.killTime()).isEqualTo(LeaseTerms.UNSTORED.killTime());
    }

    @Test
    void negativeDurationsComeBack() {
        Duration duration = Duration.ofMillis(-1500);

        assertThat(Times.fromProto(Times.toProto(duration))).isEqualTo(duration);
        // The wire wants both parts of the same sign.
        assertThat(Times.toProto(duration))
                .isEqualTo(com.google.protobuf.Duration.newBuilder()
                        .setSeconds(-1)
                        .setNanos(-500_000_000)
                        .build());
    }

    @Test
    void fieldsOfALaterVersionSurviveARewrite() throws Exception {
        byte[] later = withUnknown(VmCodec.toProto(Samples.vm(Samples.migrating()), Samples.PROVENANCE).toBuilder())
                .setSpec(withUnknown(VmCodec.toProto(Samples.spec()).toBuilder()))
                .build()
                .toByteArray();
        VmRecord next = Samples.vm(new Phase.Placed(Samples.HV2, 1)).withFailed(false);

        byte[] rewritten = RecordCodec.encode(VM, next, Samples.PROVENANCE, Optional.of(later));

        io.drover.proto.v1.VmRecord message = io.drover.proto.v1.VmRecord.parseFrom(rewritten);
        assertThat(unknown(message)).isEqualTo("later");
        assertThat(unknown(message.getSpec())).isEqualTo("later");
        assertThat(RecordCodec.decode(VM, rewritten, 0)).isEqualTo(next);
    }

    @Test
    void fieldsOfALaterVersionSurviveInTheStepsOfAnOperation() throws Exception {
        OperationRecord.Builder later = OperationCodec.toProto(Samples.operation(), Samples.PROVENANCE).toBuilder();
        later.setSteps(0, withUnknown(later.getSteps(0).toBuilder()));
        RecordKey<io.drover.model.operation.Operation> key = RecordKey.of(Samples.OPERATION);

        byte[] rewritten = RecordCodec.encode(
                key,
                Samples.operation().ended(OperationState.COMPLETED, Samples.AT, "done"),
                Samples.PROVENANCE,
                Optional.of(later.build().toByteArray()));

        assertThat(unknown(OperationRecord.parseFrom(rewritten).getSteps(0))).isEqualTo("later");
    }

    @Test
    void theProvenanceOfAnEarlierWriteIsNotMixedIn() throws Exception {
        io.drover.proto.v1.NodeRecord.Builder later = NodeCodec.toProto(Samples.node(), Samples.PROVENANCE).toBuilder();
        later.setProvenance(withUnknown(Samples.PROVENANCE.toBuilder()));
        Provenance next =
                Samples.PROVENANCE.toBuilder().setWriteId("w2").clearOperation().build();

        byte[] rewritten = RecordCodec.encode(
                NODE, Samples.node(), next, Optional.of(later.build().toByteArray()));

        assertThat(RecordCodec.provenance(NODE, rewritten)).isEqualTo(next);
    }

    @Test
    void whatTheNextRecordClearsStaysCleared() {
        byte[] before = RecordCodec.encode(VM, Samples.vm(Samples.migrating()), Samples.PROVENANCE, Optional.empty());
        VmRecord next = Samples.bareVm(new Phase.Stopped(Optional.empty()));

        byte[] rewritten = RecordCodec.encode(VM, next, Samples.PROVENANCE, Optional.of(before));

        assertThat(RecordCodec.decode(VM, rewritten, 0)).isEqualTo(next);
    }

    @Test
    void aHigherSchemaIsRefused() {
        Provenance later = Samples.PROVENANCE.toBuilder().setSchema(2).build();
        byte[] stored = RecordCodec.encode(NODE, Samples.node(), later, Optional.empty());

        assertThatThrownBy(() -> RecordCodec.decode(NODE, stored, 0))
                .isInstanceOf(CoordinationException.class)
                .hasMessageContaining("nodes/hv1")
                .hasMessageContaining("schema 2")
                .hasMessageContaining("expected: at most 1");
        assertThatThrownBy(() -> RecordCodec.encode(NODE, Samples.node(), Samples.PROVENANCE, Optional.of(stored)))
                .isInstanceOf(CoordinationException.class);
    }

    @Test
    void aWordOfALaterVersionIsRefused() {
        byte[] stored = NodeCodec.toProto(Samples.node(), Samples.PROVENANCE).toBuilder()
                .setModeValue(99)
                .build()
                .toByteArray();

        assertThatThrownBy(() -> RecordCodec.decode(NODE, stored, 0))
                .isInstanceOf(CoordinationException.class)
                .hasMessageContaining("nodes/hv1")
                .hasMessageContaining(NodeMode.class.getSimpleName());
    }

    @Test
    void bytesThatAreNoRecordAreRefused() {
        assertThatThrownBy(() -> RecordCodec.decode(NODE, new byte[] {1, 2, 3}, 0))
                .isInstanceOf(CoordinationException.class)
                .hasMessageContaining("nodes/hv1");
        assertThatThrownBy(() -> RecordCodec.decode(NODE, new byte[0], 0)).isInstanceOf(CoordinationException.class);
        assertThatThrownBy(() -> RecordCodec.decode(VM, new byte[0], 0)).isInstanceOf(CoordinationException.class);
    }

    private static void assertEveryFieldSet(Message message) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (field.getFullName().equals("drover.v1.OperationStep.obstacle")) {
                assertThat(message.hasField(field))
                        .as("only responses have a step's obstacle")
                        .isFalse();
                continue;
            }
            boolean hasAlternative = field.getRealContainingOneof() != null
                    && message.hasOneof(field.getRealContainingOneof())
                    && !message.hasField(field);
            boolean isOfRolesOnly = field.getFullName().equals("drover.v1.OperationStep.role");
            boolean excludesDone = field.getFullName().equals("drover.v1.HostUpdateRecord.unproven");
            boolean isOfFormerRelease = field.getFullName().equals("drover.v1.HostTurn.other_boot_ids");
            if (hasAlternative
                    || isOfFormerRelease
                    || excludesDone
                    || isOfRolesOnly
                    || PHASES.contains(field.getName())
                    || OUTCOMES.contains(field.getName())) {
                continue;
            }
            assertThat(message.getAllFields()).as(field.getFullName()).containsKey(field);
            Object value = message.getField(field);
            for (Object each : value instanceof List<?> list ? list : List.of(value)) {
                if (each instanceof Message inner
                        && inner.getDescriptorForType().getFullName().startsWith("drover")) {
                    assertEveryFieldSet(inner);
                }
            }
        }
    }

    private static <B extends Message.Builder> B withUnknown(B builder) {
        UnknownFieldSet.Field field = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(com.google.protobuf.ByteString.copyFromUtf8("later"))
                .build();
        builder.setUnknownFields(
                UnknownFieldSet.newBuilder().addField(1000, field).build());
        return builder;
    }

    private static String unknown(Message message) {
        return message.getUnknownFields()
                .getField(1000)
                .getLengthDelimitedList()
                .get(0)
                .toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({
        "DRAIN, drover, true, HOST_SHUTDOWN",
        "DRAIN, drover, false, REQUEST",
        "DRAIN, ada, true, REQUEST",
        "RESUME, drover, false, HOST_RETURN",
        "EVACUATE, drover, false, FAILING_HOST",
        "STOP, drover, false, PREEMPTION",
        "MIGRATE, drover, false, PLACEMENT"
    })
    void anOperationOfAnEarlierReleaseKeepsItsPurpose(
            OperationKind kind, String actor, boolean force, Purpose purpose) {
        OperationRecord stored = OperationCodec.toProto(Samples.operation()).toBuilder()
                .clearPurpose()
                .setKind(Enums.OPERATION_KIND.toProto(kind))
                .setActor(actor)
                .setForce(force)
                .build();

        assertThat(OperationCodec.fromProto(stored).purpose()).isEqualTo(purpose);
    }
}
