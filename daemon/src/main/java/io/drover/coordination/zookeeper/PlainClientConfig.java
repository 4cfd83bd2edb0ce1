package io.drover.coordination.zookeeper;

import org.apache.zookeeper.client.ZKClientConfig;

/**
 * What a client without TLS and without SASL is told. The superclass looks up all settings of TLS as well, which loads
 * the platform's TLS, its cryptography and the certificates of every public authority into the process: some 4 MB and a
 * tenth of a second of each start.
 */
final class PlainClientConfig extends ZKClientConfig {
    /** The names of all VMs come in one answer, of 2.7 MB at the limit. By default the client hangs up above 1 MiB. */
    private static final int ANSWER_BYTES_MAX = 8 << 20;

    PlainClientConfig() {
        setProperty(ENABLE_CLIENT_SASL_KEY, "false");
    }

    /** Called by the superclass's constructor; takes over the one system property that such a client knows. */
    @Override
    protected void handleBackwardCompatibility() {
        setProperty(JUTE_MAXBUFFER, System.getProperty(JUTE_MAXBUFFER, Integer.toString(ANSWER_BYTES_MAX)));
    }
}
