package io.drover.config;

import io.drover.tls.NodeTls;
import io.drover.tls.TlsFolder;
import io.drover.tls.TlsKeys;
import io.drover.tls.TlsMode;
import java.io.IOException;
import java.time.InstantSource;

/** Where a node's keys are, and how strictly it uses them. */
public record TlsConfig(TlsFolder folder, TlsMode mode) {
    /** Loads the keys. The message of a failure names the file and the cause. */
    public NodeTls load(InstantSource clock) throws IOException {
        return new NodeTls(folder, TlsKeys.ofNode(folder, clock), mode);
    }
}
