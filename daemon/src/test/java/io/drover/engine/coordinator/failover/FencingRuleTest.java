package io.drover.engine.coordinator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.failover.FencingRule.Benefit;
import io.drover.engine.coordinator.failover.FencingRule.HandleLimit;
import io.drover.engine.coordinator.failover.FencingRule.Liveness;
import io.drover.model.node.ProofKind;
import io.drover.model.report.DiskUse;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FencingRuleTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
    POWER_OFF,     ALIVE,       OPEN,    UNLESS_DISKS_ARE_FREE, true,  true,  UNLIMITED,   false
    ADMINISTRATOR, UNCHECKED,   PENDING, NONE,                  true,  true,  UNLIMITED,   false
    LEASE_EXPIRED, ALIVE,       FREE,    UNLESS_DISKS_ARE_FREE, true,  true,  NEVER,       false
    LEASE_EXPIRED, ALIVE,       FREE,    NONE,                  false, true,  STATE_FILES, false
    NONE,          ALIVE,       FREE,    UNLESS_DISKS_ARE_FREE, false, false, NEVER,       false
    LEASE_EXPIRED, ALIVE,       OPEN,    NONE,                  false, false, NEVER,       false
    LEASE_EXPIRED, ALIVE,       OPEN,    IF_DISKS_ARE_OPEN,     false, false, NEVER,       true
    LEASE_EXPIRED, ALIVE,       UNKNOWN, IF_DISKS_ARE_OPEN,     false, false, NEVER,       false
    LEASE_EXPIRED, ALIVE,       UNKNOWN, UNLESS_DISKS_ARE_FREE, false, false, NEVER,       true
    LEASE_EXPIRED, ALIVE,       PENDING, UNLESS_DISKS_ARE_FREE, false, false, NEVER,       false
    LEASE_EXPIRED, UNCHECKED,   OPEN,    UNLESS_DISKS_ARE_FREE, false, false, NEVER,       false
    LEASE_EXPIRED, HIDDEN,      PENDING, UNLESS_DISKS_ARE_FREE, false, false, NEVER,       false
            LEASE_EXPIRED, HIDDEN,      OPEN,    UNLESS_DISKS_ARE_FREE, false, false, NEVER,       true
            LEASE_EXPIRED, HIDDEN,      FREE,    UNLESS_DISKS_ARE_FREE, false, true,  STATE_FILES, false
            LEASE_EXPIRED, UNREACHABLE, PENDING, UNLESS_DISKS_ARE_FREE, false, true,  ONCE,        false
    NONE,          UNREACHABLE, PENDING, UNLESS_DISKS_ARE_FREE, false, false, NEVER,       false
    LEASE_EXPIRED, UNREACHABLE, OPEN,    UNLESS_DISKS_ARE_FREE, true,  false, NEVER,       true
    """)
    void evidenceDecides(
            ProofKind proof,
            Liveness host,
            DiskUse disks,
            Benefit benefit,
            boolean isStrict,
            boolean mayRelease,
            HandleLimit closing,
            boolean mayPowerOff) {
        assertThat(FencingRule.decide(new FencingRule.Evidence(proof, host, disks, benefit, isStrict)))
                .isEqualTo(new FencingRule.Ruling(mayRelease, closing, mayPowerOff));
    }
}
