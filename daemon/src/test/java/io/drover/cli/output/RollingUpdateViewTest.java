package io.drover.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.platform.messages.Times;
import io.drover.proto.v1.GetConfigResponse;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class RollingUpdateViewTest {
    @Test
    void showsEachHostsLastAndMissedUpdate() {
        Instant at = Instant.parse("2030-01-12T02:30:00Z");
        GetConfigResponse.Builder config = GetConfigResponse.newBuilder();
        config.addHostUpdatesBuilder().setNode("hv1").setUpdatedAt(Times.toProto(at));
        config.addHostUpdatesBuilder()
                .setNode("hv2")
                .getMissedBuilder()
                .setWhy("it was down")
                .setDismissed(true);

        RollingUpdateView view = new RollingUpdateView(config.build(), at, ZoneOffset.ofHours(1));

        assertThat(String.join("\n", view.lines(false)))
                .containsPattern("hv1 +2030-01-12 03:30")
                .containsPattern("hv2 +not recorded +dismissed: it was down");
        assertThat(view.tree().at("/hostUpdates/0/updatedAt").asString()).isEqualTo(at.toString());
    }
}
