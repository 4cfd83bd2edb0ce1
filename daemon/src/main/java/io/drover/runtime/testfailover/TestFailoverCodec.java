package io.drover.runtime.testfailover;

import io.drover.hyperv.failover.TestedAbility;
import io.drover.hyperv.testfailover.FinishedStep;
import io.drover.hyperv.testfailover.HostResult;
import io.drover.hyperv.testfailover.Scratch;
import io.drover.hyperv.testfailover.TestFailoverFailure;
import io.drover.hyperv.testfailover.TestFailoverFailure.Blame;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.RehearsalOutcome;
import io.drover.proto.v1.RehearsalResult;
import io.drover.proto.v1.RehearsalStep;
import io.drover.proto.v1.RehearsalVerdict;
import io.drover.proto.v1.ScratchVm;
import io.grpc.Status;
import java.util.stream.Stream;

/** Converts what the agents of a test failover tell each other. */
final class TestFailoverCodec {
    private TestFailoverCodec() {}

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

    static RehearsalOutcome toProto(TestedAbility outcome) {
        return switch (outcome) {
            case UNTESTED -> RehearsalOutcome.REHEARSAL_OUTCOME_NEVER;
            case FAILED -> RehearsalOutcome.REHEARSAL_OUTCOME_FAILED;
            case PASSED -> RehearsalOutcome.REHEARSAL_OUTCOME_TAKEOVERS;
            case PASSED_WITH_CHECKPOINTS -> RehearsalOutcome.REHEARSAL_OUTCOME_CHECKPOINTS;
        };
    }

    static TestedAbility fromProto(RehearsalOutcome outcome) {
        return Stream.of(TestedAbility.values())
                .filter(each -> toProto(each) == outcome)
                .findFirst()
                .orElse(TestedAbility.UNTESTED);
    }

    static RehearsalStep toProto(FinishedStep step) {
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
    static Status toStatus(TestFailoverFailure failure) {
        Status status = switch (failure.blame()) {
            case HOST -> Status.DATA_LOSS;
            case CIRCUMSTANCES -> Status.FAILED_PRECONDITION;
            case INTERRUPTION -> Status.ABORTED;
        };
        return status.withDescription(failure.getMessage());
    }

    static TestFailoverFailure fromStatus(String node, Status status) {
        String text = String.valueOf(status.getDescription());
        return switch (status.getCode()) {
            case DATA_LOSS -> new TestFailoverFailure(Blame.HOST, text);
            case FAILED_PRECONDITION -> new TestFailoverFailure(Blame.CIRCUMSTANCES, text);
            case ABORTED -> new TestFailoverFailure(Blame.INTERRUPTION, text);
            case UNIMPLEMENTED ->
                new TestFailoverFailure(Blame.INTERRUPTION, "its agent is too old for this test; upgrade it");
            default ->
                new TestFailoverFailure(Blame.INTERRUPTION, "the agent of " + node + " does not answer: " + text);
        };
    }
}
