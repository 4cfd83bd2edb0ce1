package io.drover.runtime.integrations;

import io.drover.api.notify.Notification;
import io.drover.api.notify.NotificationSender;
import io.drover.config.FencingConfig;
import io.drover.fencing.FencingException;
import io.drover.fencing.PowerReading;
import io.drover.fencing.redfish.RedfishDevice;
import io.drover.model.NodeId;
import io.drover.model.node.PowerState;
import io.drover.model.text.Printable;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.proto.v1.SetIntegrationResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Tests an integration before it is stored. Blocks. Thread-safe.
 *
 * @param testMessage makes what a notification target is sent
 */
public record IntegrationChecks(IntegrationFiles files, IntegrationPeers peers, Supplier<Notification> testMessage) {
    /** Leaves time to store the result before the HTTP API gives up. */
    static final Duration LIMIT = Duration.ofSeconds(14);

    /** What firmware reports if the maker has not set a serial number. */
    private static final Pattern PLACEHOLDER = Pattern.compile(
            "(?i)0*|0?1234567890?|none|n/a|unknown|default string|not (specified|available|applicable)|system serial number|to be filled.*");

    /**
     * Returns what the test has found. The draft of a BMC gets its host's serial number.
     *
     * @throws IOException if the test fails
     * @throws IllegalArgumentException if a setting is wrong
     */
    SetIntegrationResponse run(IntegrationDraft draft, boolean isDryRun) throws IOException {
        return switch (draft.type) {
            case BMC -> bmc(draft);
            case DOMAIN ->
                found("the domain controller " + open(draft).directory().test()
                                + " answers; log in to check the groups")
                        .build();
            case EMAIL, WEBHOOK -> {
                NotificationSender sender = open(draft).sender();
                if (!isDryRun) {
                    sender.deliver(testMessage.get());
                }
                yield found(isDryRun ? "a test message will be sent first" : "a test message was sent")
                        .build();
            }
        };
    }

    private SetIntegrationResponse bmc(IntegrationDraft draft) throws IOException {
        String identity = identify(draft);
        boolean isTrusted = draft.values.containsKey("fingerprint") || draft.values.containsKey("ca");
        if (!isTrusted) {
            draft.values.put("fingerprint", FencingConfig.Trust.Fingerprint.NOBODY.sha256());
        }
        OpenIntegration open = open(draft);
        FencingConfig.Redfish config = open.reader().bmc();
        Deadline deadline = MonotonicClock.SYSTEM.in(config.timeout());
        try (RedfishDevice device = open.bmc()) {
            String fingerprint = RedfishDevice.fingerprintOf(config.url(), deadline);
            SetIntegrationResponse.Builder answer =
                    found("the BMC's certificate has the SHA-256 fingerprint " + fingerprint);
            if (!isTrusted) {
                return answer.setFingerprint(fingerprint).build();
            }
            PowerReading reading = device.read(deadline);
            if (reading.power() != PowerState.ON) {
                throw new IOException(
                        reading.words() + ", so " + config.url() + " does not report " + draft.name + " as powered on");
            }
            return answer.addEffects(identity)
                    .addEffects("the login works, and the power is on")
                    .build();
        } catch (FencingException e) {
            throw new IOException(config.url() + ": " + e.getMessage(), e);
        }
    }

    /** Settles what the BMC has to report on every request, and says what a successful test then shows. */
    private String identify(IntegrationDraft draft) throws IOException {
        String own = Printable.line(peers.serialNumberOf(new NodeId(draft.name), draft.host));
        if (isPlaceholder(own)) {
            if (isPlaceholder(draft.values.getOrDefault("serial", "")) && !draft.values.containsKey("uuid")) {
                throw new IllegalArgumentException(draft.name
                        + " reports no serial number of its own, so set 'serial' or 'uuid' to that of its server");
            }
            return draft.name + " reports no serial number to compare, so make sure that this is its BMC";
        }
        String given = draft.values.put("serial", own);
        if (given != null && !given.equalsIgnoreCase(own)) {
            throw new IllegalArgumentException(
                    "serial: '" + given + "' (expected: " + own + ", which " + draft.name + " reports)");
        }
        return "the BMC and " + draft.name + " report the same serial number, " + own;
    }

    static boolean isPlaceholder(String serialNumber) {
        return PLACEHOLDER.matcher(serialNumber).matches();
    }

    private OpenIntegration open(IntegrationDraft draft) throws IOException {
        return files.open(draft.integration(), draft.secrets);
    }

    private static SetIntegrationResponse.Builder found(String what) {
        return SetIntegrationResponse.newBuilder().addEffects(what);
    }
}
