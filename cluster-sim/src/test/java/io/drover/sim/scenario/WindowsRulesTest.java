package io.drover.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.scenario.WindowsRuleTrial.Beside;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Execution(ExecutionMode.CONCURRENT)
class WindowsRulesTest {
    @ParameterizedTest
    @EnumSource
    void theStatusAndADrainFollowTheRule(WindowsRule rule) {
        assertThat(new WindowsRuleTrial(rule).statusAndDrain()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void anUpdateWaitsOnlyIfTheRuleBlocksItsReboot(WindowsRule rule) {
        assertThat(new WindowsRuleTrial(rule).update(Beside.NOTHING)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"REPAIR, HOST_DIES", "REPAIR, AGENTS_RESTART", "WITNESS_OF_TWO, HOST_DIES", "LOST_DISK, AGENTS_RESTART"
    })
    void anUpdateStillWaitsWhileSomethingElseFails(WindowsRule rule, Beside beside) {
        assertThat(new WindowsRuleTrial(rule).update(beside)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("search")
    void everyRuleHoldsWhileAHostDies(WindowsRule rule) {
        assertThat(new WindowsRuleTrial(rule).update(Beside.HOST_DIES)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("search")
    void everyRuleHoldsWhileTheAgentsRestart(WindowsRule rule) {
        assertThat(new WindowsRuleTrial(rule).update(Beside.AGENTS_RESTART)).isEmpty();
    }
}
