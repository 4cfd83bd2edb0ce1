package io.drover.sim.lab;

import java.util.List;
import java.util.Optional;

/**
 * The network location of a lab node.
 *
 * @param host the name or address that other nodes use to reach it
 * @param address the address that this process uses
 * @param prefix the prefix that runs a command there
 * @param namespace its network namespace; empty if it shares this process's
 */
record LabSite(String host, String address, List<String> prefix, Optional<String> namespace) {
    /** This machine's loopback, where nodes differ only by port. */
    static final LabSite LOOPBACK = new LabSite("127.0.0.1", "127.0.0.1", List.of(), Optional.empty());

    LabSite {
        prefix = List.copyOf(prefix);
    }

    static LabSite inNamespace(String namespace, String host, String address) {
        return new LabSite(host, address, List.of("ip", "netns", "exec", namespace), Optional.of(namespace));
    }
}
