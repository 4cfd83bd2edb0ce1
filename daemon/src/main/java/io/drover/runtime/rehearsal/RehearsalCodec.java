package io.drover.runtime.rehearsal;

import io.drover.hyperv.failover.Rehearsed;
import io.drover.hyperv.rehearsal.HostResult;
import io.drover.hyperv.rehearsal.RehearsalFailure;
import io.drover.hyperv.rehearsal.RehearsalFailure.Blame;
import io.drover.hyperv.rehearsal.Scratch;
import io.drover.hyperv.rehearsal.TrialStep;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.RehearsalOutcome;
import io.drover.proto.v1.RehearsalResult;
import io.drover.proto.v1.RehearsalStep;
import io.drover.proto.v1.RehearsalVerdict;
import io.drover.proto.v1.ScratchVm;
import io.grpc.Status;
import java.util.stream.Stream;

/** Converts what the agents of a rehearsal tell each other. */
final class RehearsalCodec {
    private RehearsalCodec() {}

    static ScratchVm toProto(Scratch vm) {
        return ScratchVm.newBuilder()
                .setTag(vm.tag())
                .setNumber(vm.number())
                .setGuid(vm.guid())
                .setCopy(vm.copy())
                .build();
    }

    static Scratch fromProto(ScratchVm vm) {
        return new Scratch(vm.getTag(), vm.getNumber(), vm.getGuid(), vm.getCopy());
    }

    static RehearsalResult toProto(String node, HostResult result) {
        return RehearsalResult.newBuilder()
                .setNode(node)
                .setOutcome(toProto(result.outcome()))
                .setShare(result.share())
                .setBuild(result.build())
                .setAt(Times.toProto(result.at()))
                .setDetail(result.detail())
                .build();
    }

    static HostResult fromProto(RehearsalResult result) {
        return new HostResult(
                result.getShare(),
                result.getBuild(),
                fromProto(result.getOutcome()),
                Times.fromProto(result.getAt()),
                result.getDetail());
    }

    static RehearsalOutcome toProto(Rehearsed outcome) {
        return switch (outcome) {
            case UNTESTED -> RehearsalOutcome.REHEARSAL_OUTCOME_NEVER;
            case FAILED -> RehearsalOutcome.REHEARSAL_OUTCOME_FAILED;
            case PASSED -> RehearsalOutcome.REHEARSAL_OUTCOME_TAKEOVERS;
            case PASSED_WITH_CHECKPOINTS -> RehearsalOutcome.REHEARSAL_OUTCOME_CHECKPOINTS;
        };
    }

    static Rehearsed fromProto(RehearsalOutcome outcome) {
        return Stream.of(Rehearsed.values())
                .filter(each -> toProto(each) == outcome)
                .findFirst()
                .orElse(Rehearsed.UNTESTED);
    }

    static RehearsalStep toProto(TrialStep step) {
        return RehearsalStep.newBuilder()
                .setName(step.name())
                .setNode(step.node())
                .setVerdict(
                        switch (step.verdict()) {
                            case PASSED -> RehearsalVerdict.REHEARSAL_VERDICT_PASSED;
                            case FAILED -> RehearsalVerdict.REHEARSAL_VERDICT_FAILED;
                            case NOT_TRIED -> RehearsalVerdict.REHEARSAL_VERDICT_NOT_TRIED;
                        })
                .setTook(Times.toProto(step.took()))
                .setDetail(step.detail())
                .setWarning(step.warning())
                .build();
    }

    /** Uses codes that gRPC never makes by itself, so that a broken connection cannot count against a host. */
    static Status toStatus(RehearsalFailure failure) {
        Status status = switch (failure.blame()) {
            case HOST -> Status.DATA_LOSS;
            case CIRCUMSTANCES -> Status.FAILED_PRECONDITION;
            case INTERRUPTION -> Status.ABORTED;
        };
        return status.withDescription(failure.getMessage());
    }

    static RehearsalFailure fromStatus(String node, Status status) {
        String text = String.valueOf(status.getDescription());
        return switch (status.getCode()) {
            case DATA_LOSS -> new RehearsalFailure(Blame.HOST, text);
            case FAILED_PRECONDITION -> new RehearsalFailure(Blame.CIRCUMSTANCES, text);
            case ABORTED -> new RehearsalFailure(Blame.INTERRUPTION, text);
            case UNIMPLEMENTED ->
                new RehearsalFailure(Blame.INTERRUPTION, "its agent is too old for this test; upgrade it");
            default -> new RehearsalFailure(Blame.INTERRUPTION, "the agent of " + node + " does not answer: " + text);
        };
    }
}
