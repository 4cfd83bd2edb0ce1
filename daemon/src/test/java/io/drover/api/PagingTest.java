package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Timestamp;
import io.drover.DamagedText;
import io.drover.model.problem.RequestException;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.ListEventsResponse;
import io.drover.proto.v1.ListOperationsResponse;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.StatusProblem;
import java.util.List;
import org.junit.jupiter.api.Test;

class PagingTest {
    @Test
    void pagesOfALargeStatusFitADefaultClientAndHoldEveryItemOnce() {
        GetStatusResponse whole = status(0, 40_000);
        GetStatusResponse.Builder joined = GetStatusResponse.newBuilder();
        String token = "";
        do {
            GetStatusResponse page = new Paging(100_000, token).of(whole);
            assertThat(page.getSerializedSize()).isLessThan(4 << 20);
            assertThat(page.getProblemsList()).hasSize(101).endsWith("and 39900 more problems");
            joined.mergeFrom(page);
            token = page.getNextPageToken();
        } while (!token.isEmpty());
        assertThat(joined.getVmsList()).isEqualTo(whole.getVmsList());
        assertThat(joined.getNodesList()).isEqualTo(whole.getNodesList());
    }

    @Test
    void itemsThatAreRemovedBetweenTwoPagesShiftNothing() {
        GetStatusResponse first = new Paging(3, "").of(status(0, 5));
        GetStatusResponse second = new Paging(3, first.getNextPageToken()).of(status(2, 5));
        assertThat(first.getVmsList()).isEqualTo(status(0, 2).getVmsList());
        assertThat(second.getVmsList()).isEqualTo(status(2, 5).getVmsList());
        assertThat(second.hasNextPageToken()).isFalse();
    }

    @Test
    void aCallThatAsksForNoPageGetsEverything() {
        assertThat(new Paging(0, "").of(status(0, 9_000))).isEqualTo(status(0, 9_000));
    }

    @Test
    void operationsComeNewestFirstAndEventsOldestFirst() {
        ListOperationsResponse.Builder operations = ListOperationsResponse.newBuilder();
        ListEventsResponse.Builder events = ListEventsResponse.newBuilder();
        for (int second : List.of(9, 100, 10)) {
            Timestamp at = Timestamp.newBuilder().setSeconds(second).build();
            operations.addOperationsBuilder().setId("1-" + second).setCreatedAt(at);
            events.addEventsBuilder().setSequence(second).setAt(at);
        }
        assertThat(new Paging(2, "").of(operations.build()).getOperationsList())
                .extracting(OperationRecord::getId)
                .containsExactly("1-100", "1-10");
        assertThat(new Paging(2, "").of(events.build()).getEventsList())
                .extracting(Event::getSequence)
                .containsExactly(9L, 10L);
    }

    @Test
    void aTokenOfAnotherCallIsRefused() {
        assertThatThrownBy(() -> new Paging(1, "events.1").of(status(0, 1))).hasMessageContaining("page token");
    }

    @Test
    void aDamagedTokenIsRefusedOrContinuesSomewhereInTheList() {
        GetStatusResponse whole = status(0, 5);
        DamagedText.passesOrIsRefused(new Paging(3, "").of(whole).getNextPageToken(), RequestException.class, token -> {
            var rest = new Paging(10, token).of(whole).getVmsList();
            assertThat(rest).isEqualTo(whole.getVmsList().subList(5 - rest.size(), 5));
        });
    }

    private static GetStatusResponse status(int from, int to) {
        GetStatusResponse.Builder status = GetStatusResponse.newBuilder();
        status.addNodesBuilder().setName("hv1");
        String message = "x".repeat(150);
        for (int i = from; i < to; i++) {
            status.addProblems(message)
                    .addProblemDetails(StatusProblem.getDefaultInstance())
                    .addVmsBuilder()
                    .setName("vm" + (100_000 + i))
                    .setMessage(message);
        }
        return status.build();
    }
}
