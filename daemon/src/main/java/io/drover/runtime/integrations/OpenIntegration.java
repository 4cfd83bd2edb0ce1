package io.drover.runtime.integrations;

import io.drover.api.access.Directory;
import io.drover.api.notify.NotificationSender;
import io.drover.config.IntegrationReader;
import io.drover.config.PageConfig;
import io.drover.fencing.Secret;
import io.drover.fencing.redfish.RedfishDevice;
import io.drover.hyperv.host.DomainControllers;
import java.io.IOException;
import java.util.Map;

/** An integration with its decrypted secrets. It makes the clients that use them, and throws like {@link IntegrationReader}. */
public final class OpenIntegration {
    private final IntegrationReader reader;
    private final Map<String, String> secrets;

    OpenIntegration(IntegrationReader reader, Map<String, String> secrets) {
        this.reader = reader;
        this.secrets = Map.copyOf(secrets);
    }

    public IntegrationReader reader() {
        return reader;
    }

    public RedfishDevice bmc() {
        Secret password = new Secret(secrets.getOrDefault("password", ""));
        return new RedfishDevice(reader.bmc(), () -> password);
    }

    /** Returns a sender whose failures have no secret, even if the server quotes one. */
    public NotificationSender sender() {
        NotificationSender sender = NotificationSender.to(
                reader.target(), file -> secrets.getOrDefault(String.valueOf(file.getFileName()), ""));
        return notification -> {
            try {
                sender.deliver(notification);
            } catch (IOException e) {
                String why = String.valueOf(e.getMessage());
                for (String secret : secrets.values()) {
                    why = new Secret(secret).hideIn(why);
                }
                throw new IOException(why);
            }
        };
    }

    public Directory directory() {
        PageConfig.Domain domain = reader.domain();
        return new Directory(domain, () -> DomainControllers.of(domain.name()));
    }
}
