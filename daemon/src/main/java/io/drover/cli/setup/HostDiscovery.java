package io.drover.cli.setup;

import io.drover.model.text.Summaries;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.shell.Surroundings;
import java.io.File;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the defaults for a new node. Where there is no clear answer, a {@link CommandException} names the option. */
public final class HostDiscovery {
    /** The Linux packages create these two folders. Elsewhere they do not exist. */
    private static final Path PACKAGE_CONFIG = Path.of("/etc/drover");

    private static final Path PACKAGE_DATA = Path.of("/var/lib/drover");

    private final Surroundings surroundings;

    public HostDiscovery(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    /** Returns the host's name without its domain. */
    public static String shortName() {
        return self().map(own -> own.getHostName().replaceFirst("\\..*", ""))
                .orElseThrow(() -> unclear("this host's name cannot be resolved", "--node NAME"));
    }

    /** Returns the host's name if that resolves to one of its network addresses, or else its only IPv4 address. */
    public static String address() throws IOException {
        List<InetAddress> addresses = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(each -> !each.isLoopbackAddress() && !each.isLinkLocalAddress())
                .toList();
        List<String> candidates = self().filter(addresses::contains)
                .map(own -> List.of(own.getHostName()))
                .orElseGet(() -> addresses.stream()
                        .filter(Inet4Address.class::isInstance)
                        .map(InetAddress::getHostAddress)
                        .toList());
        if (candidates.size() != 1) {
            throw unclear(
                    "Drover cannot determine which address other hosts should use; this host has "
                            + Summaries.all(candidates),
                    "--address HOST");
        }
        return candidates.get(0);
    }

    /** Returns where further hosts are likely to be: the domains of this host and of the given ones, and this host's subnets. */
    public static List<String> neighbourhood(List<String> hosts) {
        Stream<String> own =
                self().stream().flatMap(address -> Stream.of(address.getHostName(), address.getCanonicalHostName()));
        // What is left of a name with two parts would be a whole top-level domain.
        Stream<String> domains = Stream.concat(own, hosts.stream())
                .filter(name -> name.matches("(?i)[\\w-]+(\\.[\\w-]+)+\\.[a-z][\\w-]*"))
                .map(name -> name.substring(name.indexOf('.') + 1));
        try {
            Stream<String> subnets = NetworkInterface.networkInterfaces()
                    .flatMap(adapter -> adapter.getInterfaceAddresses().stream())
                    .filter(each -> !each.getAddress().isLoopbackAddress()
                            && !each.getAddress().isLinkLocalAddress()
                            && each.getNetworkPrefixLength() > 0)
                    .map(each -> each.getAddress().getHostAddress().replaceFirst("%.*", "") + "/"
                            + each.getNetworkPrefixLength());
            return Stream.concat(domains, subnets).distinct().toList();
        } catch (SocketException noAdapter) {
            return domains.distinct().toList();
        }
    }

    private static Optional<InetAddress> self() {
        try {
            return Optional.of(InetAddress.getLocalHost());
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    public String hypervisor() {
        if (isOnPath("vmms.exe")) {
            return "hyperv";
        } else if (isOnPath("qemu-system-x86_64")) {
            return "qemu";
        }
        throw unclear("neither Hyper-V nor QEMU is installed", "--hypervisor KIND");
    }

    private boolean isOnPath(String program) {
        return surroundings.variable("PATH").or(() -> surroundings.variable("Path")).stream()
                .flatMap(path -> Stream.of(path.split(File.pathSeparator, -1)))
                .anyMatch(folder -> new File(folder, program).isFile());
    }

    public Path config(boolean isWitness) {
        return (isPackaged() ? PACKAGE_CONFIG : surroundings.folder())
                .resolve(isWitness ? "witness.yaml" : "agent.yaml");
    }

    public Path data() {
        return isPackaged() ? PACKAGE_DATA : surroundings.folder().resolve("data");
    }

    private static boolean isPackaged() {
        return Files.isWritable(PACKAGE_CONFIG) && Files.isWritable(PACKAGE_DATA);
    }

    private static CommandException unclear(String why, String option) {
        return CommandException.of(ExitCode.USAGE, "this host is not set up", why, "add " + option);
    }
}
