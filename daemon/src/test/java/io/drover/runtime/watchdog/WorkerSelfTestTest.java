package io.drover.runtime.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hyperv.guests.WorkerProcess.Survey;
import io.drover.model.VmId;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.slf4j.event.EventRecordingLogger;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

class WorkerSelfTestTest {
    private static final Map<VmId, String> RUNNING = Map.of(new VmId("web"), "guid");

    private final Queue<SubstituteLoggingEvent> events = new ArrayDeque<>();
    private Survey survey = new Survey(Map.of(4L, "other"), List.of("denied"));
    private final WorkerSelfTest test = new WorkerSelfTest(
            () -> survey, new EventRecordingLogger(new SubstituteLogger("guard", events, false), events));

    private List<String> logged() {
        return events.stream()
                .map(event -> event.getLevel() + " " + event.getArguments())
                .toList();
    }

    @Test
    void namesTheWorkerOnceAfterEachStart() {
        for (long id : List.of(8L, 12L)) {
            test.check(Map.of());
            survey = new Survey(Map.of(id, "GUID"), List.of());
            test.check(RUNNING);
            test.check(RUNNING);
        }

        assertThat(logged()).containsExactly("INFO [web, 8]", "INFO [web, 12]");
    }

    @Test
    void reportsAMissingWorkerOnceAndKeepsLooking() {
        for (int listing = 0; listing < 4; listing++) {
            test.check(RUNNING);
        }
        survey = new Survey(Map.of(8L, "guid"), List.of());
        test.check(RUNNING);

        assertThat(logged()).containsExactly("ERROR [web, denied]", "INFO [web, 8]");
    }

    @Test
    void aVmThatHasJustStoppedIsNoError() {
        test.check(RUNNING);
        test.check(Map.of());
        test.check(RUNNING);

        assertThat(logged()).isEmpty();
    }
}
