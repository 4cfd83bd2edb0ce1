package io.drover.codec;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.operation.MoveProgress;
import io.drover.model.vm.BootValues;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GiveUp;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.OwnSettings;
import io.drover.model.vm.Phase;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.ReplicaRecord;
import io.drover.model.vm.SavedState;
import io.drover.model.vm.SavedState.Saver;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import io.drover.model.vm.VmTraits;
import io.drover.platform.messages.SettingFields;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.AssignedPhase;
import io.drover.proto.v1.MigratingPhase;
import io.drover.proto.v1.PlacedPhase;
import io.drover.proto.v1.Provenance;
import io.drover.proto.v1.StoppedPhase;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Converts VMs to and from protobuf. Every {@code fromProto} throws {@link IllegalArgumentException} if the model
 * rejects a name, number or enum value.
 *
 * <p>The stored format spreads some of the model's enums over booleans. Records of every release must still open, so
 * those stay, and one method for each enum says which boolean wins. A boolean that is only set when true is optional in
 * the format, and absent from the JSON otherwise.
 */
public final class VmCodec {
    private static final SettingFields FIELDS =
            new SettingFields(VmSpec.SETTINGS, io.drover.proto.v1.VmSpec.getDescriptor());

    private VmCodec() {}

    /** Encodes a VM record for storage. */
    public static io.drover.proto.v1.VmRecord toProto(VmRecord vm, Provenance provenance) {
        io.drover.proto.v1.VmRecord.Builder message = io.drover.proto.v1.VmRecord.newBuilder()
                .setProvenance(provenance)
                .setSpec(toProto(vm.spec()))
                .setDesired(Enums.DESIRED_STATE.toProto(vm.desired()))
                .setGeneration(vm.generation())
                .setRevision(vm.revision())
                .setFailed(vm.failed())
                .setDrainedFrom(IdCodec.orEmpty(vm.drainedFrom()));
        putPhase(message, vm.phase());
        vm.stopRequest().ifPresent(request -> message.setStopRequest(toProto(request)));
        vm.lastMigration().ifPresent(result -> message.setLastMigration(toProto(result)));
        vm.failures().forEach(failure -> message.addFailures(toProto(failure)));
        vm.storageMove().ifPresent(move -> message.setStorageMove(StorageCodec.toProto(move)));
        vm.outsideAct().ifPresent(act -> putOutsideAct(message, act));
        vm.lastGiveUp()
                .ifPresent(last -> message.getLastGiveUpBuilder()
                        .setAt(Times.toProto(last.at()))
                        .setByUserLimit(last.isByUserLimit())
                        .setCount(last.count()));
        vm.forcedStop().ifPresent(operation -> message.setForcedStop(operation.value()));
        if (vm.isShutdownPending()) {
            message.setShutdownPending(true);
        }
        if (!vm.replica().equals(ReplicaRecord.NONE)) {
            message.setReplica(ReplicationCodec.toProto(vm.replica()));
        }
        vm.reopenedBy().stream().sorted().forEach(message::addReopenedBy);
        vm.missingSince().ifPresent(since -> message.setMissingSince(Times.toProto(since)));
        vm.otherCopies().forEach(copy -> message.addOtherCopies(toProto(copy)));
        if (!vm.savedState().equals(SavedState.UNKNOWN)) {
            message.setSavedState(toProto(vm.savedState(), vm.revision()));
        }
        if (!vm.own().equals(OwnSettings.UNKNOWN)) {
            message.setOwnSettings(toProto(vm.own()));
        }
        return message.build();
    }

    /** Decodes a stored VM record. */
    public static VmRecord fromProto(io.drover.proto.v1.VmRecord message) {
        return new VmRecord(
                fromProto(message.getSpec()),
                Enums.DESIRED_STATE.fromProto(message.getDesired()),
                message.getGeneration(),
                message.getRevision(),
                phaseOf(message),
                message.hasStopRequest() ? Optional.of(fromProto(message.getStopRequest())) : Optional.empty(),
                message.hasLastMigration() ? Optional.of(fromProto(message.getLastMigration())) : Optional.empty(),
                message.getFailuresList().stream().map(VmCodec::fromProto).toList(),
                message.getFailed(),
                IdCodec.node(message.getDrainedFrom()),
                message.hasStorageMove()
                        ? Optional.of(StorageCodec.fromProto(message.getStorageMove()))
                        : Optional.empty(),
                message.hasOutsideAct() ? Optional.of(fromProto(message.getOutsideAct())) : shutdownOf(message),
                message.hasLastGiveUp() ? Optional.of(fromProto(message.getLastGiveUp())) : Optional.empty(),
                fromProto(message.getSavedState(), message.getRevision()),
                message.getOtherCopiesList().stream().map(VmCodec::fromProto).toList(),
                message.hasForcedStop() ? Optional.of(new OperationId(message.getForcedStop())) : Optional.empty(),
                message.getShutdownPending(),
                ReplicationCodec.fromProto(message.getReplica()),
                Set.copyOf(message.getReopenedByList()),
                fromProto(message.getOwnSettings()),
                message.hasMissingSince() ? Optional.of(Times.fromProto(message.getMissingSince())) : Optional.empty());
    }

    private static io.drover.proto.v1.OwnSettings.Builder toProto(OwnSettings own) {
        var message = io.drover.proto.v1.OwnSettings.newBuilder()
                .setStartAction(own.former().startAction())
                .setRecoveryAction(own.former().recoveryAction())
                .setForbidsSave(own.forbidsSave());
        own.former().delay().map(Times::toProto).ifPresent(message::setStartDelay);
        return message;
    }

    private static OwnSettings fromProto(io.drover.proto.v1.OwnSettings message) {
        Optional<Duration> delay =
                message.hasStartDelay() ? Optional.of(Times.fromProto(message.getStartDelay())) : Optional.empty();
        return new OwnSettings(
                new BootValues(message.getStartAction(), message.getRecoveryAction(), delay), message.getForbidsSave());
    }

    private static io.drover.proto.v1.OtherCopy toProto(OtherCopy copy) {
        var message = io.drover.proto.v1.OtherCopy.newBuilder()
                .setNode(copy.node().value())
                .setState(Enums.OTHER_COPY.toProto(copy.state()))
                .setSince(Times.toProto(copy.since()));
        switch (copy.activity()) {
            case STOPPED -> message.setStopped(true);
            case OVERTAKEN -> message.setOvertaken(true);
            case MAY_RUN -> {}
        }
        if (copy.isProvisional()) {
            message.setProvisional(true);
        }
        if (!copy.ownerBootId().isEmpty()) {
            message.setOwnerBootId(copy.ownerBootId());
        }
        if (copy.isToBeSavedIfRunning()) {
            message.setSaveIfRunning(true);
        }
        if (copy.clearance().incarnation() > 0) {
            message.setClearedIncarnation(copy.clearance().incarnation());
        }
        if (copy.clearance().wasAlone()) {
            message.setWasAlone(true);
        }
        return message.build();
    }

    private static OtherCopy fromProto(io.drover.proto.v1.OtherCopy message) {
        return new OtherCopy(
                new NodeId(message.getNode()),
                Enums.OTHER_COPY.fromProto(message.getState()),
                Times.fromProto(message.getSince()),
                switch (message.getActivityCase()) {
                    case STOPPED -> OtherCopy.Activity.STOPPED;
                    case OVERTAKEN -> OtherCopy.Activity.OVERTAKEN;
                    case ACTIVITY_NOT_SET -> OtherCopy.Activity.MAY_RUN;
                },
                message.getProvisional(),
                message.getOwnerBootId(),
                message.getSaveIfRunning(),
                new OtherCopy.Clearance(message.getClearedIncarnation(), message.getWasAlone()));
    }

    private static GiveUp fromProto(io.drover.proto.v1.GiveUp message) {
        return new GiveUp(Times.fromProto(message.getAt()), message.getByUserLimit(), message.getCount());
    }

    private static io.drover.proto.v1.SavedState.Builder toProto(SavedState state, long revision) {
        var message = io.drover.proto.v1.SavedState.newBuilder()
                .addAllRefusedBy(state.refusedBy().stream().map(NodeId::value).toList());
        state.keeper().ifPresent(host -> message.setKeeper(host.value()).setRevision(revision));
        if (state.isLost()) {
            message.setLost(true).setRevision(revision);
        }
        return switch (state.saver()) {
            case DROVER -> message.setByDrover(true);
            case PERSON -> message.setByPerson(true);
            case UNKNOWN -> message;
        };
    }

    /**
     * Decodes a saved state. Its keeper and its loss count only if they were written with the record's present
     * revision: an earlier release carries both along unread, but raises the revision before it starts the VM.
     */
    private static SavedState fromProto(io.drover.proto.v1.SavedState message, long revision) {
        boolean isCurrent = message.getRevision() == revision;
        Saver other = message.getByPerson() ? Saver.PERSON : Saver.UNKNOWN;
        return new SavedState(
                message.getByDrover() ? Saver.DROVER : other,
                message.getRefusedByList().stream().map(NodeId::new).toList(),
                IdCodec.node(message.getKeeper()).filter(_ -> isCurrent),
                isCurrent && message.getLost());
    }

    /**
     * Encodes an outside act. A shutdown has a field of its own, because earlier releases refuse an unknown kind of
     * act.
     */
    private static void putOutsideAct(io.drover.proto.v1.VmRecord.Builder message, OutsideAct act) {
        if (act.kind() == OutsideAct.Kind.SHUT_DOWN) {
            message.setShutDownAt(Times.toProto(act.at().orElseThrow()));
            return;
        }
        message.getOutsideActBuilder()
                .setKind(Enums.OUTSIDE_ACT.toProto(act.kind()))
                .setNode(act.node().value());
        act.at().ifPresent(at -> message.getOutsideActBuilder().setAt(Times.toProto(at)));
        if (act.wasOff()) {
            message.getOutsideActBuilder().setWasOff(true);
        }
    }

    /**
     * Returns the shutdown that the record names, if the VM is still meant to be off. An earlier release leaves the
     * field set when it starts the VM.
     */
    private static Optional<OutsideAct> shutdownOf(io.drover.proto.v1.VmRecord message) {
        boolean isOff = Enums.DESIRED_STATE.fromProto(message.getDesired()) == DesiredState.OFF;
        return IdCodec.node(message.getStopped().getLastOwner())
                .filter(_ -> isOff && message.hasShutDownAt())
                .map(node -> new OutsideAct(
                        OutsideAct.Kind.SHUT_DOWN, node, Optional.of(Times.fromProto(message.getShutDownAt()))));
    }

    private static OutsideAct fromProto(io.drover.proto.v1.OutsideAct message) {
        return new OutsideAct(
                Enums.OUTSIDE_ACT.fromProto(message.getKind()),
                new NodeId(message.getNode()),
                message.hasAt() ? Optional.of(Times.fromProto(message.getAt())) : Optional.empty(),
                message.getWasOff());
    }

    public static io.drover.proto.v1.VmSpec toProto(VmSpec spec) {
        io.drover.proto.v1.VmSpec.Builder message = io.drover.proto.v1.VmSpec.newBuilder()
                .setName(spec.id().value())
                .addAllNetworks(spec.networks())
                .setBootImage(spec.bootImage())
                .setHypervisorId(spec.hypervisorId())
                .setDefinition(spec.definition())
                .setResizePending(spec.isResizePending());
        FIELDS.write(VmSpec.SETTINGS.values(spec), message);
        spec.disks().forEach(disk -> message.addDisks(DeviceCodec.toProto(disk)));
        spec.machine().ifPresent(machine -> message.setMachine(DeviceCodec.toProto(machine)));
        // The usual values are absent, as the JSON reference says. A VM that is added without a level gets the best
        // one.
        if (spec.protectionLevel() == ProtectionLevel.PROTECTED) {
            message.clearCare();
        }
        if (!spec.prepareReplica()) {
            message.clearPrepareReplica();
        }
        if (!spec.plannedFailover()) {
            message.clearPlannedFailover();
        }
        if (!spec.stopForMaintenance()) {
            message.clearStopForMaintenance();
        }
        if (spec.isProtectionLevelProvisional()) {
            message.setCareProvisional(true);
        }
        if (spec.isLeaseSuspended()) {
            message.setLeaseSuspended(true);
        }
        if (spec.isDiscovered()) {
            message.setDiscovered(true);
        }
        if (spec.isUnleased()) {
            message.setUnleased(true);
        }
        if (!spec.traits().equals(VmTraits.UNKNOWN)) {
            message.setTraits(TraitsCodec.toProto(spec.traits()));
        }
        return message.build();
    }

    public static VmSpec fromProto(io.drover.proto.v1.VmSpec message) {
        VmSpec hardware = VmSpecBuilder.builder(VmSpec.of(new VmId(message.getName()), message.getMemory()))
                .disks(message.getDisksList().stream()
                        .map(DeviceCodec::fromProto)
                        .toList())
                .networks(message.getNetworksList())
                .bootImage(message.getBootImage())
                .hypervisorId(message.getHypervisorId())
                .definition(message.getDefinition())
                .isResizePending(message.getResizePending())
                .traits(TraitsCodec.fromProto(message.getTraits()))
                .isProtectionLevelProvisional(
                        message.getCareProvisional() && message.getCare() == io.drover.proto.v1.Care.CARE_MOVED)
                .isUnleased(message.getUnleased())
                .isLeaseSuspended(message.getLeaseSuspended())
                .machine(
                        message.hasMachine()
                                ? Optional.of(DeviceCodec.fromProto(message.getMachine()))
                                : Optional.empty())
                .build();
        return VmSpec.SETTINGS.with(hardware, FIELDS.read(message)).withIsDiscovered(message.getDiscovered());
    }

    public static io.drover.proto.v1.MigrationResult toProto(MigrationResult result) {
        io.drover.proto.v1.MigrationResult.Builder message = io.drover.proto.v1.MigrationResult.newBuilder()
                .setOperation(result.operation().value())
                .setAttempt(result.attempt())
                .setSource(result.source().value())
                .setTarget(result.target().value())
                .setSucceeded(result.outcome() == MigrationResult.Outcome.SUCCEEDED)
                .setCancelled(result.outcome() == MigrationResult.Outcome.CANCELLED)
                .setLost(result.outcome() == MigrationResult.Outcome.LOST)
                .setReason(result.reason())
                .setRemedy(result.remedy())
                .setRetryable(result.retryable())
                .setBlackout(Times.toProto(result.blackout()))
                .setDuration(Times.toProto(result.duration()))
                .setHypervisorTime(Times.toProto(result.hypervisorTime()))
                .setBytes(result.bytes());
        if (result.outcome() == MigrationResult.Outcome.NO_SLOT) {
            message.setNoSlot(true);
        }
        return message.build();
    }

    public static MigrationResult fromProto(io.drover.proto.v1.MigrationResult message) {
        return new MigrationResult(
                new OperationId(message.getOperation()),
                message.getAttempt(),
                new NodeId(message.getSource()),
                new NodeId(message.getTarget()),
                outcomeOf(message),
                message.getReason(),
                message.getRemedy(),
                message.getRetryable(),
                Times.fromProto(message.getBlackout()),
                Times.fromProto(message.getDuration()),
                Times.fromProto(message.getHypervisorTime()),
                message.getBytes());
    }

    /** Encodes a request to stop. Its way is one of four booleans, or none for a shutdown. */
    public static io.drover.proto.v1.StopRequest toProto(StopRequest request) {
        io.drover.proto.v1.StopRequest.Builder message = io.drover.proto.v1.StopRequest.newBuilder()
                .setOperation(request.operation().value());
        switch (request.way()) {
            case SHUT_DOWN -> {}
            case URGENT -> message.setUrgent(true);
            case TURN_OFF -> message.setTurnOff(true);
            case SAVE -> message.setSave(true);
            case PARK -> message.setPark(true);
        }
        // A request is extensible unless it is urgent, and only an exception to that is stored.
        boolean isExtensibleByDefault = !request.isUrgent();
        if (request.isExtensible() != isExtensibleByDefault) {
            message.setExtensible(request.isExtensible());
        }
        return message.build();
    }

    public static StopRequest fromProto(io.drover.proto.v1.StopRequest message) {
        StopRequest request = new StopRequest(new OperationId(message.getOperation()), wayOf(message));
        return message.hasExtensible() ? request.extensible(message.getExtensible()) : request;
    }

    /** Returns the way of the first boolean that is set. */
    private static StopRequest.Way wayOf(io.drover.proto.v1.StopRequest message) {
        if (message.getPark()) {
            return StopRequest.Way.PARK;
        } else if (message.getTurnOff()) {
            return StopRequest.Way.TURN_OFF;
        } else if (message.getSave()) {
            return StopRequest.Way.SAVE;
        }
        return message.getUrgent() ? StopRequest.Way.URGENT : StopRequest.Way.SHUT_DOWN;
    }

    public static io.drover.proto.v1.VmFailure toProto(VmFailure failure) {
        io.drover.proto.v1.VmFailure.Builder message = io.drover.proto.v1.VmFailure.newBuilder()
                .setAt(Times.toProto(failure.at()))
                .setNode(failure.node().value())
                .setReason(failure.reason())
                .setGeneration(failure.generation());
        return (failure.isHeldUp() ? message.setHeldUp(true) : message).build();
    }

    public static VmFailure fromProto(io.drover.proto.v1.VmFailure message) {
        return new VmFailure(
                Times.fromProto(message.getAt()),
                new NodeId(message.getNode()),
                message.getReason(),
                message.getGeneration(),
                message.getHeldUp());
    }

    /** Encodes a migration's progress, leaving the nodes unset. */
    public static io.drover.proto.v1.MoveProgress.Builder toProto(MoveProgress progress) {
        return io.drover.proto.v1.MoveProgress.newBuilder()
                .setPercent(progress.percent())
                .setBytesSent(progress.bytesSent())
                .setBytesLeft(progress.bytesLeft())
                .setPasses(progress.passes())
                .setDirtyRate(progress.dirtyRate())
                .setRate(progress.rate());
    }

    public static MoveProgress fromProto(io.drover.proto.v1.MoveProgress message) {
        return new MoveProgress(
                message.getPercent(),
                message.getBytesSent(),
                message.getBytesLeft(),
                message.getPasses(),
                message.getDirtyRate(),
                message.getRate());
    }

    /** Returns the outcome of the first boolean that is set. A failure sets none. */
    private static MigrationResult.Outcome outcomeOf(io.drover.proto.v1.MigrationResult message) {
        if (message.getSucceeded()) {
            return MigrationResult.Outcome.SUCCEEDED;
        } else if (message.getLost()) {
            return MigrationResult.Outcome.LOST;
        } else if (message.getNoSlot()) {
            return MigrationResult.Outcome.NO_SLOT;
        }
        return message.getCancelled() ? MigrationResult.Outcome.CANCELLED : MigrationResult.Outcome.FAILED;
    }

    private static void putPhase(io.drover.proto.v1.VmRecord.Builder message, Phase phase) {
        switch (phase) {
            case Phase.Assigned assigned ->
                message.setAssigned(
                        AssignedPhase.newBuilder().setOwner(assigned.owner().value()));
            case Phase.Placed placed ->
                message.setPlaced(PlacedPhase.newBuilder()
                        .setOwner(placed.owner().value())
                        .setIncarnation(placed.incarnation()));
            case Phase.Migrating migrating -> {
                MigratingPhase.Builder move = MigratingPhase.newBuilder()
                        .setSource(migrating.source().value())
                        .setSourceIncarnation(migrating.sourceIncarnation())
                        .setTarget(migrating.target().value())
                        .setOperation(migrating.operation().value())
                        .setAttempt(migrating.attempt());
                if (!migrating.storage().isEmpty()) {
                    move.setStorage(StorageCodec.toProto(migrating.storage()));
                }
                message.setMigrating(move);
            }
            case Phase.Stopped stopped ->
                message.setStopped(StoppedPhase.newBuilder().setLastOwner(IdCodec.orEmpty(stopped.lastOwner())));
        }
    }

    private static Phase phaseOf(io.drover.proto.v1.VmRecord message) {
        return switch (message.getPhaseCase()) {
            case ASSIGNED -> new Phase.Assigned(new NodeId(message.getAssigned().getOwner()));
            case PLACED ->
                new Phase.Placed(
                        new NodeId(message.getPlaced().getOwner()),
                        message.getPlaced().getIncarnation());
            case MIGRATING -> migratingOf(message.getMigrating());
            case STOPPED -> new Phase.Stopped(IdCodec.node(message.getStopped().getLastOwner()));
            case PHASE_NOT_SET ->
                throw new IllegalArgumentException("phase: none (expected: one that this version knows)");
        };
    }

    private static Phase migratingOf(MigratingPhase message) {
        return new Phase.Migrating(
                new NodeId(message.getSource()),
                message.getSourceIncarnation(),
                new NodeId(message.getTarget()),
                new OperationId(message.getOperation()),
                message.getAttempt(),
                StorageCodec.fromProto(message.getStorage()));
    }
}
