package io.drover.node.seat;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeHome;
import io.drover.model.node.NodeRecordBuilder;
import io.drover.model.node.PowerState;
import io.drover.model.settings.Integration;
import io.drover.model.settings.IntegrationType;
import io.drover.model.settings.Integrations;
import io.drover.node.Alone;
import io.drover.node.TestLog;
import io.drover.node.TestLoop;
import io.drover.node.lease.VoterAccess;
import io.drover.node.port.Power;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The BMC of another server reports off while the host runs, so each of these cases could cause split brain. */
class ChangingBmcTest {
    private static final NodeId HV3 = new NodeId("hv3");
    private static final NodeHome HOME = home("old", "a b c");

    private final ClusterModel cluster = ClusterModel.of(4).ticks(2);
    private final Integration bmc = bmcAt("https://first");
    private final CompletableFuture<Power.Reading> answer = new CompletableFuture<>();
    private FencingRunner runner;

    private final class OneBmc implements Power {
        @Override
        public Collection<NodeId> nodes() {
            return List.of(HV3);
        }

        @Override
        public Optional<Integration> settingOf(NodeId node) {
            return Optional.of(bmc);
        }

        @Override
        public CompletionStage<Power.Reading> read(NodeId node) {
            return answer;
        }

        @Override
        public CompletionStage<Power.Reading> switchOff(NodeId node) {
            return answer;
        }

        @Override
        public CompletionStage<Power.Reading> switchOn(NodeId node) {
            return answer;
        }
    }

    private static NodeHome home(String folder, String cards) {
        return new NodeHome(folder, new TreeSet<>(List.of(cards.split(" ", -1))), "");
    }

    private static Integration bmcAt(String url) {
        return new Integration(IntegrationType.BMC, "hv3", Map.of("url", url), Set.of(), "", HOME.asTested());
    }

    private void store(Integration... all) {
        cluster.settings(cluster.settings().withIntegrations(Integrations.of(Stream.of(all))));
    }

    private void fence(NodeHome host) {
        cluster.put(NodeRecordBuilder.builder(cluster.node("hv3"))
                .home(host)
                .fencing(FencingState.FENCING)
                .build());
        runner.perform(runner.seen(cluster.view()));
    }

    private boolean believesOff() {
        answer.complete(new Power.Reading(PowerState.OFF, ""));
        ClusterView view = runner.seen(cluster.view());
        return Stream.concat(
                        view.fencingEvidence().get(HV3).power().stream(), view.findings().powers().values().stream())
                .anyMatch(power -> power.state() == PowerState.OFF);
    }

    @BeforeEach
    void start() {
        store(bmc);
        VoterAccess unreachable = new VoterAccess(new NodeId("none"), null, new Alone(), Map.of());
        runner = new FencingRunner(new NodeId("hv1"), new TestLoop(), unreachable, new OneBmc(), new TestLog());
        runner.begin(cluster::now);
    }

    @ParameterizedTest
    @CsvSource({"old, a b c, true", "old, a b x, true", "old, a x y, false", "new, a b c, false"})
    void countsOnlyForTheHostThatItWasTestedFor(String folder, String cards, boolean counts) {
        fence(home(folder, cards));

        assertThat(believesOff()).isEqualTo(counts);
    }

    @Test
    void anOutdatedCopyIsNotUsed() {
        store(bmcAt("https://second"));
        fence(HOME);

        assertThat(believesOff()).isFalse();
        assertThat(runner.seen(cluster.view()).findings().fenceable()).isEmpty();
    }

    @Test
    void anAnswerAfterTheRemovalProvesNothing() {
        fence(HOME);
        store();
        runner.seen(cluster.view());

        assertThat(believesOff()).isFalse();
    }

    @Test
    void anAnswerBeforeTheRemovalIsDiscarded() {
        fence(HOME);
        assertThat(believesOff()).isTrue();
        store();

        assertThat(believesOff()).isFalse();
    }

    @Test
    void anEvictionRemovesIt() {
        cluster.host(HV3).powerOff();
        cluster.until(
                () -> !cluster.voters().members().contains(HV3)
                        && cluster.node("hv3").fencing() == FencingState.FENCED,
                Duration.ofMinutes(5));
        cluster.ticks(30).ask(Requests.removeNode("hv3"));

        assertThat(cluster.settings().integrations()).isEqualTo(Integrations.NONE);
    }
}
