package io.drover.zookeeper;

import static io.drover.zookeeper.ClusterFixture.take;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.coordination.Election;
import io.drover.coordination.Epoch;
import io.drover.zookeeper.ClusterFixture.Told;
import io.drover.zookeeper.ensemble.TestEnsemble;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryUntilElapsed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("integration")
@ExtendWith(SharedEnsemble.class)
class ZooKeeperElectionTest {
    private ClusterFixture fixture;

    @BeforeEach
    void connect(TestEnsemble ensemble) {
        fixture = new ClusterFixture(ensemble);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void leadershipMovesWhenTheLeaderCloses() {
        ZooKeeperCoordination hv1 = fixture.connect("hv1");
        Told first = campaign(hv1);
        Epoch epoch = take(first.elected);
        Told second = campaign(fixture.connect("hv2"));

        hv1.close();

        assertThat(first.resigned).hasSize(1);
        Epoch next = take(second.elected);
        assertThat(next.coordinator()).isEqualTo(Records.HV2);
        assertThat(next.number()).isGreaterThan(epoch.number());
    }

    @Test
    void aLeaderThatSeesALaterEpochResignsWithoutWaitingForItsNextWrite() {
        ZooKeeperCoordination hv1 = fixture.connect("hv1");
        Told told = campaign(hv1);
        Epoch before = take(told.elected);

        // Another coordinator writes the epoch although this one still has the latch, as after a long pause.
        rewriteEpoch();

        assertThat(take(told.resigned)).contains("another node has been elected");
        assertThat(take(told.elected).number()).isGreaterThan(before.number() + 1);
    }

    @Test
    void aPlaceInTheElectionThatWasDeletedIsTakenAgain() throws Exception {
        ZooKeeperCoordination hv1 = fixture.connect("hv1");
        take(campaign(hv1).elected);
        Told second = campaign(fixture.connect("hv2"));
        try (CuratorFramework admin = admin()) {
            String election = "/drover/" + fixture.cluster + "/leader";
            await().atMost(ClusterFixture.LIMIT)
                    .until(() -> admin.getChildren().forPath(election).size() == 2);
            List<String> places = admin.getChildren().forPath(election);
            for (String place : places) {
                if (new String(admin.getData().forPath(election + "/" + place), UTF_8).equals("hv2")) {
                    admin.delete().forPath(election + "/" + place);
                }
            }
            await().atMost(ClusterFixture.LIMIT)
                    .until(() -> admin.getChildren().forPath(election).size() == 2);
        }

        hv1.close();

        assertThat(take(second.elected).coordinator()).isEqualTo(Records.HV2);
    }

    @Test
    void aListenerThatFailsDoesNotStopTheElection() throws Exception {
        CountDownLatch elected = new CountDownLatch(1);
        CountDownLatch resigned = new CountDownLatch(1);
        ZooKeeperCoordination hv1 = fixture.connect("hv1");
        hv1.election().campaign(new Election.Listener() {
            @Override
            public void elected(Epoch epoch) {
                elected.countDown();
                throw new IllegalStateException("thrown by a test");
            }

            @Override
            public void resigned(String why) {
                resigned.countDown();
            }
        });
        assertThat(elected.await(30, TimeUnit.SECONDS)).isTrue();
        Told second = campaign(fixture.connect("hv2"));

        hv1.close();

        assertThat(resigned.await(10, TimeUnit.SECONDS)).isTrue();
        assertThat(take(second.elected).coordinator()).isEqualTo(Records.HV2);
    }

    @Test
    void aNodeThatCannotReadTheEpochLetsOthersTryAndTriesOn() throws Exception {
        ZooKeeperCoordination hv1 = fixture.connect("hv1");
        Told told = campaign(hv1);
        take(told.elected);
        hv1.election().close();
        try (CuratorFramework admin = admin()) {
            String root = "/drover/" + fixture.cluster;
            byte[] readable = admin.getData().forPath(root + "/epoch");
            admin.setData().forPath(root + "/epoch", new byte[] {1, 2, 3});
            Told again = campaign(hv1);
            await().atMost(ClusterFixture.LIMIT)
                    .until(() -> !admin.getChildren().forPath(root + "/leader").isEmpty());
            List<String> first = admin.getChildren().forPath(root + "/leader");

            await().atMost(ClusterFixture.LIMIT).until(() -> {
                List<String> now = admin.getChildren().forPath(root + "/leader");
                return !now.isEmpty() && !now.equals(first);
            });
            assertThat(again.elected).isEmpty();
            admin.setData().forPath(root + "/epoch", readable);

            assertThat(take(again.elected).number()).isGreaterThan(1);
        }
    }

    private static Told campaign(ZooKeeperCoordination coordination) {
        Told told = new Told();
        coordination.election().campaign(told);
        return told;
    }

    private void rewriteEpoch() {
        try (CuratorFramework admin = admin()) {
            String path = "/drover/" + fixture.cluster + "/epoch";
            admin.setData().forPath(path, admin.getData().forPath(path));
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private CuratorFramework admin() {
        CuratorFramework admin = CuratorFrameworkFactory.newClient(
                fixture.ensemble.connect(), new RetryUntilElapsed((int) ClusterFixture.LIMIT.toMillis(), 200));
        admin.start();
        return admin;
    }
}
