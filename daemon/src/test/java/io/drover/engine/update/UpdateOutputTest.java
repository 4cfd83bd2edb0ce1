package io.drover.engine.update;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.update.PendingUpdates;
import io.drover.model.update.UpdateList;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpdateOutputTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0    | Pending updates: 0                       | NONE
        0    | Pending updates: 2                       | SOME
        3010 | Pending updates: 0                       | SOME
        194  | Pending updates: 0                       | SOME
        0    | Pending: KB1/Pending updates: 0          | SOME
        0    | Pending updates: 0/Pending updates: 1    | SOME
        0    | ''                                       | NOT_CHECKED
        0    | Updates to install: 0.                   | NOT_CHECKED
        0    | Pending updates: 0/Pending updates: many | NOT_CHECKED
        0    | Pending updates: -1                      | NOT_CHECKED
        1    | Pending updates: 0                       | NOT_CHECKED
        1    | Refused: use another tool                | REFUSED
        """)
    void onlyASuccessfulCountOfZeroMeansNone(int code, String output, PendingUpdates.Need need) {
        assertThat(UpdateOutput.pending(StepResult.Exited.with(code), List.of(output.split("/", -1)), Instant.EPOCH)
                        .need())
                .isEqualTo(need);
    }

    @Test
    void aCommandThatSaysNothingHasNotInstalledNothing() {
        assertThat(UpdateOutput.installed(List.of("done"))).isEmpty();
        assertThat(UpdateOutput.installed(List.of("Installed updates: 0"))).contains(UpdateList.EMPTY);
        assertThat(UpdateOutput.installed(List.of("Installed: KB1"))).contains(new UpdateList(List.of("KB1"), 1));
    }
}
