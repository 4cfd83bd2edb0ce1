package io.drover.runtime.integrations;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.settings.Integration;
import io.drover.model.settings.IntegrationType;
import io.drover.model.settings.Integrations;
import io.drover.model.settings.TestedHost;
import io.drover.proto.v1.RemoveIntegrationRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormerBmcTest {
    private static final NodeId HOST = new NodeId("hv1");
    private static final Integrations SETTINGS = Integrations.NONE.with(
            new Integration(IntegrationType.BMC, "hv1", Map.of("serial", "7B5VMJ1"), Set.of(), "", TestedHost.NONE));

    private final List<RemoveIntegrationRequest> requests = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"7b5vmj1, 0", "'', 0", "Default string, 0", "9XK2PL4, 1"})
    void onlyAnotherSerialNumberRemovesTheBmc(String serial, int removals) {
        pollThreeTimes(new FormerBmc(HOST, () -> serial, requests::add));

        assertThat(requests)
                .hasSize(removals)
                .allMatch(request -> request.getName().equals("hv1"));
    }

    @Test
    void aFailedRemovalIsRepeated() {
        pollThreeTimes(new FormerBmc(HOST, () -> "9XK2PL4", request -> {
            requests.add(request);
            if (requests.size() == 1) {
                throw new IllegalStateException("no coordinator");
            }
        }));

        assertThat(requests).hasSize(2);
    }

    private static void pollThreeTimes(FormerBmc bmc) {
        bmc.integrationsAre(SETTINGS);
        for (int i = 0; i < 3; i++) {
            bmc.poll();
        }
    }
}
