package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.report.HostAbilities;
import io.drover.model.report.Survey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How often an agent reads the configurations of its host's VMs. */
class SurveysTest {
    private final NodeWorld world = new NodeWorld();

    @BeforeEach
    void becomeIdle() {
        world.hasRegistrations = true;
        world.surveyed = Optional.of(new Survey(List.of(), HostAbilities.UNKNOWN));
        world.started().pass(Duration.ofMinutes(3));
    }

    private int surveysIn(Duration time) {
        world.surveys = 0;
        world.pass(time);
        return world.surveys;
    }

    @Test
    void anIdleHostIsSurveyedOnceAMinute() {
        assertThat(surveysIn(Duration.ofMinutes(5))).isEqualTo(5);
    }

    @Test
    void aChangeOfTheWindowsClusterHasItSurveyedWithinTenSecondsAndThenOftenForAMinute() {
        world.give(new NodeEvent.WindowsClusterChanged());

        assertThat(surveysIn(Duration.ofSeconds(10))).isPositive();
        assertThat(surveysIn(Duration.ofSeconds(40))).isEqualTo(4);
    }

    @Test
    void aHostIsSurveyedOftenWhileTheDisksOfAGuestWithoutAHeartbeatAreWatched() {
        world.surveyed = Optional.of(new Survey(List.of(), HostAbilities.UNKNOWN, true, Map.of()));
        world.pass(Duration.ofMinutes(5));

        assertThat(surveysIn(Duration.ofMinutes(1))).isEqualTo(6);
    }
}
