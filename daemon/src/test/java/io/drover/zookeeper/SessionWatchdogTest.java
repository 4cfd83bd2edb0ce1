package io.drover.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.zookeeper.ensemble.TestEnsemble;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("integration")
@ExtendWith(SharedEnsemble.class)
class SessionWatchdogTest {
    @Test
    void aClientThatHasEndedUnnoticedIsReplaced(TestEnsemble ensemble) throws Exception {
        try (CuratorFramework curator = CuratorFrameworkFactory.newClient(ensemble.connect(), new RetryNTimes(0, 0));
                AdapterThread thread = new AdapterThread("watchdog")) {
            curator.start();
            assertThat(curator.blockUntilConnected(30, TimeUnit.SECONDS)).isTrue();
            ZooKeeper first = curator.getZookeeperClient().getZooKeeper();
            first.close();

            new SessionWatchdog(new AsyncClient(curator, thread, new Access(), Duration.ofSeconds(1))).start();

            await().atMost(Duration.ofSeconds(45))
                    .until(() -> curator.getZookeeperClient()
                            .getZooKeeper()
                            .getState()
                            .isConnected());
            assertThat(curator.getZookeeperClient().getZooKeeper().getSessionId())
                    .isNotEqualTo(first.getSessionId());
        }
    }
}
