package io.drover.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.proto.v1.Problem;
import io.drover.proto.v1.ProblemKind;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.channels.ClosedChannelException;
import org.junit.jupiter.api.Test;

class CallFailuresTest {
    private static final AgentAddress AGENT = new AgentAddress("hv1", 7443);

    @Test
    void callThatMeetsAClosedConnectionIsTriedAgain() {
        StatusRuntimeException failure = Status.UNKNOWN
                .withDescription("channel closed")
                .withCause(new ClosedChannelException())
                .asRuntimeException();

        Problem problem = CallFailures.of(failure, AGENT);

        assertThat(problem.getKind()).isEqualTo(ProblemKind.PROBLEM_KIND_UNREACHABLE);
        assertThat(CallFailures.worthAnotherTry(failure, problem)).isTrue();
    }

    @Test
    void callThatTheAgentFailsOnIsNotTriedAgain() {
        StatusRuntimeException failure = Status.UNKNOWN.asRuntimeException();

        Problem problem = CallFailures.of(failure, AGENT);

        assertThat(problem.getKind()).isEqualTo(ProblemKind.PROBLEM_KIND_FAILED);
        assertThat(CallFailures.worthAnotherTry(failure, problem)).isFalse();
    }
}
