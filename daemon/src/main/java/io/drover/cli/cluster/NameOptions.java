package io.drover.cli.cluster;

import io.drover.cli.setup.HostDiscovery;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.tls.AuthorityNames;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The option that limits a new certificate authority. */
final class NameOptions {
    @Option(
            names = "--names",
            split = ",",
            paramLabel = "NAME",
            description = "The host names, domains, addresses and subnets for which the cluster's certificate"
                    + " authority may issue certificates. Default: this host's domain and subnets.")
    private List<String> names = List.of();

    /** Returns the limits, which include the given hosts. Throws {@link CommandException} if one is malformed. */
    AuthorityNames including(List<String> hosts) {
        try {
            List<String> wider = names.isEmpty() ? HostDiscovery.neighbourhood(hosts) : names;
            return new AuthorityNames(
                    Stream.concat(hosts.stream(), wider.stream()).toList());
        } catch (IllegalArgumentException e) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "the certificate authority was not created",
                    String.valueOf(e.getMessage()),
                    "correct the names");
        }
    }
}
