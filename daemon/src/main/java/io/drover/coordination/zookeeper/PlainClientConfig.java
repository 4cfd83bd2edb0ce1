package io.drover.coordination.zookeeper;

import org.apache.zookeeper.client.ZKClientConfig;

/**
 * Client configuration without TLS or SASL. The superclass also looks up every TLS setting, which loads the platform's
 * TLS stack, cryptography and public CA certificates. That costs about 4 MB and 0.1 s on each start.
 */
final class PlainClientConfig extends ZKClientConfig {
    /** All VM names arrive in one response of up to 2.7 MB. By default the client disconnects above 1 MiB. */
    private static final int ANSWER_BYTES_MAX = 8 << 20;

    PlainClientConfig() {
        setProperty(ENABLE_CLIENT_SASL_KEY, "false");
    }

    /** Copies the only system property this client supports. Called by the superclass constructor. */
    @Override
    protected void handleBackwardCompatibility() {
        setProperty(JUTE_MAXBUFFER, System.getProperty(JUTE_MAXBUFFER, Integer.toString(ANSWER_BYTES_MAX)));
    }
}
