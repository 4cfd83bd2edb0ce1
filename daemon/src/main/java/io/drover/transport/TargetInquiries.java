package io.drover.transport;

import com.google.protobuf.ByteString;
import io.drover.codec.StorageCodec;
import io.drover.engine.migration.MigrationOffer;
import io.drover.hypervisor.HostFacts;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.MoveFindings;
import io.drover.hypervisor.Reception;
import io.drover.model.Certainty;
import io.drover.model.Finding;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.proto.v1.CheckGuestRequest;
import io.drover.proto.v1.CheckReceptionRequest;
import io.drover.proto.v1.MigrationServiceGrpc;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Calls from a move's source to the target's agent. They block, so use any thread but the loop. */
public final class TargetInquiries {
    private static final int RESPONSE_BYTES_MAX = 256 << 10;
    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration HAND_OVER = Duration.ofMinutes(2);
    private static final Duration TARGET = Duration.ofSeconds(6);
    /** An ID that no real operation has. */
    private static final OperationId NOBODY = new OperationId("dry-run");

    private final MovePlace place;
    private final Channels channels;

    public TargetInquiries(MovePlace place, Channels channels) {
        this.place = place;
        this.channels = channels;
    }

    /**
     * A question about one move.
     *
     * @param step how far the move has progressed
     */
    record Question(VmId vm, NodeId target, StoragePlan plan, Step step, Deadline end) {
        Duration left() {
            return TimeOrder.longer(end.remaining(), SHORTEST);
        }
    }

    /** The stage of the move that a target is asked about. */
    enum Step {
        /** No move is in progress. */
        NONE,
        /** The VM is off, and its registration is about to be handed over. */
        REGISTRATION,
        /** The VM is running, and its hypervisor has prepared it on the target. */
        PREPARED
    }

    /** Returns the target hypervisor's objections to a guest, as described by this node's hypervisor. */
    List<Finding<String>> compared(Question question, byte[] guest) {
        NodeId target = question.target();
        String address =
                place.node().address(target).orElseThrow(() -> silentTarget(target, "its agent is not connected"));
        CheckGuestRequest request = CheckGuestRequest.newBuilder()
                .setVm(question.vm().value())
                .setGuest(ByteString.copyFrom(guest))
                .build();
        try {
            return ObjectionCodec.fromWire(MigrationServiceGrpc.newBlockingStub(channels.to(address))
                    .withDeadlineAfter(within(question).toMillis(), TimeUnit.MILLISECONDS)
                    .withMaxInboundMessageSize(RESPONSE_BYTES_MAX)
                    .checkGuest(request)
                    .getObjectionsList());
        } catch (StatusRuntimeException e) {
            String why = e.getStatus().getDescription();
            throw silentTarget(
                    target, "its agent does not compare: " + e.getStatus().getCode() + (why == null ? "" : ", " + why));
        } catch (IllegalStateException | IllegalArgumentException e) {
            throw silentTarget(target, MigrationClient.textOf(e));
        }
    }

    private static HypervisorException silentTarget(NodeId target, String why) {
        return new HypervisorException(
                HypervisorException.Kind.UNREACHABLE,
                "node " + target + ": " + why,
                "run the same version of Drover on all nodes, and look at it with: drover node show " + target);
    }

    private static Duration within(Question question) {
        return TimeOrder.shorter(question.left(), TARGET);
    }

    /** Returns the target's answer. A failure to answer becomes an objection. */
    Reception reception(VmSpec vm, Question question) {
        Optional<String> address = place.node().address(question.target());
        if (address.isEmpty()) {
            return unknown(question.target(), "its agent is not connected");
        }
        CheckReceptionRequest request = CheckReceptionRequest.newBuilder()
                .setOffer(OfferCodec.toWire(offer(vm)))
                .setStorage(StorageCodec.toProto(question.plan()))
                .setRegistration(question.step() == Step.REGISTRATION)
                .setPrepared(question.step() == Step.PREPARED)
                .build();
        try {
            return ObjectionCodec.fromWire(MigrationServiceGrpc.newBlockingStub(channels.to(address.get()))
                    .withDeadlineAfter(within(question).toMillis(), TimeUnit.MILLISECONDS)
                    .withMaxInboundMessageSize(RESPONSE_BYTES_MAX)
                    .checkReception(request));
        } catch (StatusRuntimeException e) {
            return unknown(
                    question.target(),
                    "its agent does not answer: " + e.getStatus().getCode());
        } catch (IllegalStateException | IllegalArgumentException e) {
            return unknown(question.target(), MigrationClient.textOf(e));
        }
    }

    /**
     * Hands a powered-off VM's registration to another node's host, after notifying that host and learning whether it
     * already has the VM. Blocks.
     */
    public void handOver(VmSpec vm, NodeId owner) {
        if (!place.hypervisor().migration().isHeld(vm)) {
            return; // A notified target would wait for the registration.
        }
        place.hypervisor().migration().handOver(vm, () -> told(vm, owner, Step.REGISTRATION), HAND_OVER);
    }

    /**
     * Asks the target host to adapt the VM that this host has prepared there. Blocks.
     *
     * @throws HypervisorException if the VM does not fit or the outcome is unknown
     */
    public void fit(VmSpec vm, NodeId target) {
        Reception there = told(vm, target, Step.PREPARED);
        if (there.endpoint().isEmpty()) {
            throw new HypervisorException(
                    HypervisorException.Kind.UNREACHABLE,
                    there.reasons(),
                    there.objections().stream().map(Finding::remedy).findFirst().orElse(""));
        }
    }

    /** Returns whether a node reads all disks of a VM. Every version answers that, as a part of a dry run. Blocks. */
    public Certainty readsDisks(VmSpec vm, NodeId node) {
        Reception there = told(vm, node, Step.NONE);
        List<String> problems = there.objections().stream().map(Finding::kind).toList();
        return there.endpoint().isEmpty() || problems.contains(MoveFindings.NOT_KNOWN)
                ? Certainty.UNKNOWN
                : Certainty.of(!problems.contains(ObjectionCodec.STORAGE));
    }

    private Reception told(VmSpec vm, NodeId target, Step step) {
        Deadline end = MonotonicClock.SYSTEM.in(TARGET);
        return reception(vm, new Question(vm.id(), target, StoragePlan.NONE, step, end));
    }

    private static Reception unknown(NodeId target, String why) {
        return new Reception(
                "",
                "",
                List.of(),
                List.of(MoveFindings.notKnown(
                        "node " + target + ": " + why, "look at it with: drover node show " + target)));
    }

    private MigrationOffer offer(VmSpec vm) {
        HostFacts facts = place.node().facts();
        return new MigrationOffer(
                vm, 0, 0, place.node().self(), NOBODY, 0, facts.transport(), facts.cpuFeatures(), facts.machine());
    }
}
