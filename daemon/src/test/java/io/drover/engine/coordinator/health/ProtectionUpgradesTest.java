package io.drover.engine.coordinator.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.report.HostAbilities;
import io.drover.model.vm.Need;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmTraits;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ProtectionUpgradesTest extends HealthFixture {
    @Test
    void aVmIsProtectedOnceAnotherHostHasItsKeyUnlessAPersonChoseItsLevel() {
        cluster.hosts().values().forEach(host -> host.offers(withKey("other")));
        cluster.host("hv4").offers(withKey("own"));
        cluster.running(withTpm("vault").withProtectionLevelProvisional(true), "hv4")
                .running(withTpm("chosen"), "hv4")
                .ticks(2);
        assertThat(cluster.vm("vault").spec().protectionLevel()).isEqualTo(ProtectionLevel.MOVED);

        cluster.host("hv2").offers(withKey("own"));
        cluster.ticks(2);

        assertThat(cluster.vm("vault").spec().protectionLevel()).isEqualTo(ProtectionLevel.PROTECTED);
        assertThat(cluster.vm("chosen").spec().protectionLevel()).isEqualTo(ProtectionLevel.MOVED);
        assertThat(cluster.told())
                .anyMatch(text -> text.contains("is highly available from now on, because hv2 could start it"));
    }

    private static HostAbilities withKey(String key) {
        return HostAbilities.UNKNOWN.withOffers(Map.of(Need.Kind.GUARDIAN, Set.of(key)));
    }

    private static VmSpec withTpm(String name) {
        Need key = new Need(Need.Kind.GUARDIAN, List.of("own"));
        return onShare(name)
                .withTraits(VmTraits.UNKNOWN.withHost("HV4").withNeeds(List.of(key)))
                .withProtectionLevel(ProtectionLevel.MOVED);
    }
}
