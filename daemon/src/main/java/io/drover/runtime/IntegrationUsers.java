package io.drover.runtime;

import io.drover.api.access.Logins;
import io.drover.api.notify.NotificationSender;
import io.drover.config.AgentConfig;
import io.drover.config.FencingConfig;
import io.drover.config.NotificationConfig;
import io.drover.fencing.FencingDevices;
import io.drover.fencing.fenceagent.FenceAgentDevice;
import io.drover.metrics.FencingMetrics;
import io.drover.metrics.MeasuredDevice;
import io.drover.model.NodeId;
import io.drover.model.node.NodeHome;
import io.drover.model.settings.Integration;
import io.drover.model.settings.IntegrationType;
import io.drover.runtime.host.HostPower;
import io.drover.runtime.integrations.IntegrationFollower;
import io.drover.runtime.integrations.OpenIntegration;
import io.drover.runtime.process.EventLoop;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * Hands each integration to the part of the agent that uses it, unless agent.yaml takes precedence.
 *
 * @param home identifies this host
 * @param loop the node's loop
 * @param notifier starts to notify a target, and returns what stops that
 * @param logins empty on an unauthenticated node
 */
record IntegrationUsers(
        AgentConfig config,
        NodeHome home,
        EventLoop loop,
        HostPower power,
        BmcHealth health,
        FencingMetrics metrics,
        BiFunction<NotificationConfig.Target, NotificationSender, Runnable> notifier,
        Optional<Logins> logins)
        implements IntegrationFollower.Users {
    @Override
    public Runnable start(OpenIntegration open) throws IOException {
        Integration setting = open.reader().integration();
        if (config.overrides(setting) || (config.isWitness() && setting.type() == IntegrationType.BMC)) {
            return () -> {};
        }
        return switch (setting.type()) {
            case BMC -> setting.name().equals(config.node().value()) ? ownBmc(setting, open) : otherBmc(setting, open);
            case EMAIL, WEBHOOK -> notifier.apply(open.reader().target(), open.sender());
            case DOMAIN -> {
                logins.ifPresent(own -> own.directoryIs(Optional.of(open.directory())));
                yield () -> logins.ifPresent(own -> own.directoryIs(Optional.empty()));
            }
        };
    }

    private Runnable ownBmc(Integration setting, OpenIntegration open) throws IOException {
        if (!home.isSameHostAs(setting.host())) {
            throw new IOException("the host's hardware or data folder has changed since it was tested");
        }
        health.start(open.bmc());
        return health::stop;
    }

    private Runnable otherBmc(Integration setting, OpenIntegration open) {
        NodeId node = new NodeId(setting.name());
        SortedMap<NodeId, List<FencingConfig.Device>> devices = new TreeMap<>();
        devices.put(node, List.of(open.reader().bmc()));
        FencingDevices bmc = FencingDevices.of(
                new FencingConfig(config.fencing().offTimeout(), devices),
                config.node(),
                redfish -> new MeasuredDevice(open.bmc(), metrics),
                FenceAgentDevice::new);
        loop.execute(() -> power.add(node, setting, bmc));
        return () -> {
            loop.execute(() -> power.remove(node));
            bmc.close();
        };
    }
}
