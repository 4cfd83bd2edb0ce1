package io.drover.runtime.integrations;

import io.drover.model.NodeId;
import io.drover.model.operation.Operation;
import io.drover.model.settings.IntegrationType;
import io.drover.model.settings.Integrations;
import io.drover.model.text.Printable;
import io.drover.proto.v1.RemoveIntegrationRequest;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes this host's BMC from the cluster's settings if the host now runs on another server, because the old server's
 * BMC would report it as powered off. Blocks; for one thread.
 */
public final class FormerBmc {
    private static final Logger LOG = LoggerFactory.getLogger(FormerBmc.class);

    private final NodeId self;
    private final Supplier<String> serialNumber;
    private final Consumer<RemoveIntegrationRequest> coordinator;
    private Optional<String> unchecked = Optional.empty();

    /** Takes what reads this host's serial number, and what sends a request. Both may throw. */
    public FormerBmc(NodeId self, Supplier<String> serialNumber, Consumer<RemoveIntegrationRequest> coordinator) {
        this.self = self;
        this.serialNumber = serialNumber;
        this.coordinator = coordinator;
    }

    public void integrationsAre(Integrations integrations) {
        unchecked = integrations
                .find(IntegrationType.BMC, self.value())
                .map(bmc -> bmc.values().get("serial"));
    }

    /** Compares the serial numbers, unless that was done since the settings last changed. */
    public void poll() {
        try {
            unchecked.ifPresent(this::check);
            unchecked = Optional.empty();
        } catch (RuntimeException e) {
            LOG.debug("the BMC's serial number will be checked again", e);
        }
    }

    private void check(String tested) {
        String own = Printable.line(serialNumber.get());
        if (!IntegrationChecks.isPlaceholder(own) && !own.equalsIgnoreCase(tested)) {
            RemoveIntegrationRequest.Builder request = RemoveIntegrationRequest.newBuilder()
                    .setType(IntegrationType.BMC.word())
                    .setName(self.value());
            request.getContextBuilder()
                    .setActor(Operation.SELF)
                    .setRequestId(UUID.randomUUID().toString())
                    .setReason(
                            self + " now has the serial number " + own + " instead of " + tested + "; add its new BMC");
            coordinator.accept(request.build());
        }
    }
}
