package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.VM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimSession;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ShutdownProgress;
import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the adapter concludes while some of its queries fail. */
@Tag("integration")
class FailedObservationsTest extends EstateFixture {
    /** Queries of this class fail. */
    private volatile String failing = "nothing";

    private HypervHypervisor started() {
        CimSession real = site.session("HV1");
        CimSession session = (CimSession) Proxy.newProxyInstance(
                CimSession.class.getClassLoader(), new Class<?>[] {CimSession.class}, (proxy, method, arguments) -> {
                    if (arguments != null
                            && arguments[0] instanceof CimQuery query
                            && query.wql().contains(failing)) {
                        throw CimException.of(CimException.Kind.QUOTA_LIMIT, "the query failed")
                                .build();
                    }
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNull(e.getCause());
                    }
                });
        HypervHypervisor host = site.over(session, "HV1");
        host.start(recorded());
        assertThat(polled(host).state()).isEqualTo(GuestState.RUNNING);
        return host;
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void anEndingStaysOpenUntilTheLogCanBeRead(boolean crashes) {
        OtherHands hands = new OtherHands(hv1, running());
        try (HypervHypervisor host = started()) {
            failing = "Win32_NTLogEvent";
            if (crashes) {
                hands.endWorker();
            } else {
                hands.request(EnabledState.OFF);
            }
            await().atMost(LIMIT).until(() -> polled(host).isEndingUnknown());
            assertThat(polled(host).isShutDown()).isFalse();

            failing = "nothing";

            await().atMost(LIMIT).until(() -> !polled(host).isEndingUnknown());
            assertThat(polled(host).isShutDown()).isEqualTo(!crashes);
        }
    }

    @Test
    void aPauseNeedsNoListing() {
        var vm = running();
        try (HypervHypervisor host = started()) {
            failing = "Msvm_";

            host.control(VM, GuestControl.PAUSE);

            assertThat(vm.state()).isEqualTo(EnabledState.PAUSED);
        }
    }

    @Test
    void unreadableCountersAreNotIdleDisks() {
        running();
        site.hosts.misbehave("HV1", Misbehaviour.SHUTDOWN_IGNORED, true);
        try (HypervHypervisor host = started()) {
            Supplier<ShutdownProgress> ask = () -> host.shutDown(VM, Duration.ZERO, () -> true);
            await().atMost(LIMIT).until(() -> ask.get().isAccepted());
            assertThat(ask.get().diskRequests()).isPresent();

            failing = "Win32_PerfRawData";

            assertThat(ask.get()).isEqualTo(new ShutdownProgress(false, true, OptionalLong.empty()));
        }
    }
}
