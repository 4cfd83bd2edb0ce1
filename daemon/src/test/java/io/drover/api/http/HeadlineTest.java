package io.drover.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.drover.engine.coordinator.WindowsModel;
import io.drover.model.windows.RoleState;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HeadlineTest {
    @Test
    void countsRolesApartFromTheVmsThatDroverProtectsOrNot() {
        WindowsModel windows = new WindowsModel(3);
        windows.monitorAll();
        windows.role("unmonitored", "HV1", RoleState.ONLINE);
        windows.cluster.running("own", "hv2", 1).ticks(2);

        ObjectNode headline = Headline.of(windows.status());

        assertThat(Stream.of("roles", "guarded", "unguarded", "outside", "problems")
                        .map(key -> headline.get(key).asInt()))
                .containsExactly(4, 1, 0, 0, 0);
    }
}
