package io.drover.zookeeper;

import io.drover.tls.NodeTls;
import java.util.Optional;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * Client configuration without SASL. The superclass always looks up every TLS setting, which loads the platform's
 * TLS stack, cryptography and public CA certificates. That costs about 4 MB and 0.1 s on each start.
 */
public final class ClientSettings extends ZKClientConfig {
    /** All VM names arrive in one response of up to 2.7 MB. By default the client disconnects above 1 MiB. */
    private static final int ANSWER_BYTES_MAX = 8 << 20;

    /** With TLS, the key files are read for each connection, so a renewal needs no restart. */
    public ClientSettings(Optional<NodeTls> tls) {
        setProperty(ENABLE_CLIENT_SASL_KEY, "false");
        tls.filter(own -> own.mode().connectsWithTls()).map(NodeTls::folder).ifPresent(folder -> {
            setProperty(SECURE_CLIENT, "true");
            setProperty(ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
            setProperty("zookeeper.ssl.keyStore.location", folder.identity().toString());
            setProperty("zookeeper.ssl.trustStore.location", folder.trusted().toString());
            setProperty("zookeeper.ssl.hostnameVerification", "false");
        });
    }

    /** Copies the only system property this client supports. Called by the superclass constructor. */
    @Override
    protected void handleBackwardCompatibility() {
        setProperty(JUTE_MAXBUFFER, System.getProperty(JUTE_MAXBUFFER, Integer.toString(ANSWER_BYTES_MAX)));
    }
}
