package io.drover.platform.messages;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.LegacyMessages;
import io.drover.model.problem.NodeFaults;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.StatusProblem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultMessagesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "node hv2 is isolated: is out of contact | drover node confirm-dead hv2 --reason TEXT",
                "node hv2 is down: it failed, and runs no VMs | it rejoins by itself",
                "VM SQL Server is failed: it does not start | drover vm explain \"SQL Server\"",
                "there is no coordinator: this is what is stored | drover quorum force --reason TEXT"
            })
    void aProblemOfAnOlderCoordinatorGetsItsAdvice(String problem, String advice) {
        assertThat(RemedyText.of(LegacyMessages.fault(problem).toDo())).endsWith(advice);
    }

    @Test
    void aFaultArrivesWhole() {
        Fault fault = NodeFaults.storageLost("/vms", List.of(new NodeId("hv1")), List.of(new VmId("SQL Server")), true)
                .because(Cause.FAILING_PROBE);
        GetStatusResponse.Builder status = GetStatusResponse.newBuilder();
        FaultMessages.setProblems(status, List.of(fault));

        assertThat(FaultMessages.problems(status)).containsExactly(fault);
    }

    @Test
    void kindsOfANewerCoordinatorStayApart() {
        GetStatusResponse.Builder status = GetStatusResponse.newBuilder();
        List.of("too_hot", "too_loud")
                .forEach(kind -> status.addProblems("node hv1 is down")
                        .addProblemDetails(
                                StatusProblem.newBuilder().setKind(kind).setSubject("hv1")));

        assertThat(FaultMessages.problems(status).map(Fault::key))
                .containsExactly("other/too_hot/hv1", "other/too_loud/hv1");
    }
}
