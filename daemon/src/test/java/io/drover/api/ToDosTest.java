package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.proto.v1.GetStatusResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ToDosTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "node hv2 is isolated: is out of contact | drover node confirm-dead hv2",
                "node hv2 is down: it failed, and runs no VMs | it rejoins by itself",
                "VM SQL Server is failed: it does not start | drover vm explain \"SQL Server\"",
                "there is no coordinator: this is what is stored | drover quorum force"
            })
    void aProblemGetsItsAdvice(String problem, String advice) {
        assertThat(ToDos.of(problem)).endsWith(advice);
    }

    @Test
    void eachProblemHasAnEntryEvenIfItNamesItsOwnRemedy() {
        GetStatusResponse status = GetStatusResponse.newBuilder()
                .addProblems("node hv1 is up: probe memory critical; after the repair: drover node clear-faults hv1")
                .addProblems("the cluster is disarmed: automatic fencing, starts and moves are off")
                .build();

        assertThat(ToDos.added(status).getToDoList()).containsExactly("", "when the work is done: drover arm");
    }
}
