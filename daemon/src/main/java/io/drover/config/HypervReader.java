package io.drover.config;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Reads the section {@code hypervisor} of a Hyper-V host. */
final class HypervReader {
    /** The section's valid keys, apart from its type. */
    static final Set<String> KEYS = Set.of(
            "address",
            "authentication",
            "user",
            "passwordFile",
            "keytab",
            "keyStore",
            "trustedCertificates",
            "migrationHost",
            "folders",
            "switches",
            "fileServers",
            "mounts",
            "smbServers",
            "liveMigration");

    private static final int HTTPS_PORT = WinRmAddress.HTTPS_PORT;
    private static final ValueKind<String> AUTHENTICATION = ValueKind.oneOf("kerberos", "certificate", "basic");

    private final Section section;
    private final Path folder;
    private final Supplier<Optional<String>> hostName;

    HypervReader(Section section, Path folder, Supplier<Optional<String>> hostName) {
        this.section = section;
        this.folder = folder;
        this.hostName = hostName;
    }

    HypervisorConfig.Hyperv read() {
        String authentication = section.optional("authentication", AUTHENTICATION, "kerberos");
        URI address = address(authentication);
        return new HypervisorConfig.Hyperv(
                address,
                login(authentication),
                section.optional("trustedCertificates", ValueKind.path(folder)),
                section.optional("migrationHost", ValueKind.TEXT),
                section.list("folders", ValueKind.TEXT),
                switches(),
                fileServers(authentication),
                section.section("liveMigration").map(LiveMigrationReader::read),
                mounts(),
                smbServers());
    }

    /** Plain HTTP is unprotected, so it is only for tests on the same machine. */
    private URI address(String authentication) {
        Optional<String> text = section.optional("address", ValueKind.TEXT);
        String expected = WinRmAddress.EXPECTED;
        if (text.isEmpty() && hostName.get().isEmpty()) {
            section.reject("address", "missing, and the machine's own name cannot be determined", expected);
        }
        String given = text.orElseGet(() -> hostName.get().orElse("localhost") + ":" + HTTPS_PORT);
        try {
            return WinRmAddress.parse(given, authentication.equals("basic"));
        } catch (IllegalArgumentException e) {
            section.reject("address", String.valueOf(e.getMessage()), expected);
            return URI.create("https://localhost:" + HTTPS_PORT + "/wsman");
        }
    }

    private HypervisorConfig.Hyperv.Login login(String authentication) {
        return switch (authentication) {
            case "basic" ->
                new HypervisorConfig.Hyperv.Login.Basic(
                        section.required("user", ValueKind.TEXT),
                        section.required("passwordFile", ValueKind.path(folder)));
            case "certificate" -> certificate();
            default -> {
                HypervisorConfig.Hyperv.Login kerberos = kerberos(section.optional("keytab", ValueKind.path(folder)));
                yield section.has("keyStore")
                        ? new HypervisorConfig.Hyperv.Login.KerberosOrCertificate(kerberos, certificate())
                        : kerberos;
            }
        };
    }

    private HypervisorConfig.Hyperv.Login.Certificate certificate() {
        return new HypervisorConfig.Hyperv.Login.Certificate(
                section.required("keyStore", ValueKind.path(folder)),
                section.optional("passwordFile", ValueKind.path(folder)));
    }

    private HypervisorConfig.Hyperv.Login kerberos(Optional<Path> keytab) {
        return keytab.isEmpty()
                ? new HypervisorConfig.Hyperv.Login.OwnTickets()
                : new HypervisorConfig.Hyperv.Login.Keytab(section.required("user", ValueKind.TEXT), keytab.get());
    }

    private Map<String, URI> fileServers(String authentication) {
        Map<String, URI> servers = new LinkedHashMap<>();
        section.section("fileServers").ifPresent(names -> {
            for (String name : names.keys()) {
                try {
                    servers.put(
                            name.toLowerCase(Locale.ROOT),
                            WinRmAddress.parse(names.required(name, ValueKind.TEXT), authentication.equals("basic")));
                } catch (IllegalArgumentException e) {
                    names.reject(name, String.valueOf(e.getMessage()), WinRmAddress.EXPECTED);
                }
            }
        });
        return servers;
    }

    private Map<String, HypervisorConfig.Hyperv.SmbServer> smbServers() {
        Map<String, HypervisorConfig.Hyperv.SmbServer> servers = new LinkedHashMap<>();
        section.section("smbServers").ifPresent(names -> {
            for (String name : names.keys()) {
                Section server = names.requiredSection(name);
                servers.put(
                        name.toLowerCase(Locale.ROOT),
                        new HypervisorConfig.Hyperv.SmbServer(
                                server.required("address", ValueKind.HOST_PORT),
                                server.required("user", ValueKind.TEXT),
                                server.required("passwordFile", ValueKind.path(folder))));
                server.finish();
            }
        });
        return servers;
    }

    private Map<String, Path> mounts() {
        Map<String, Path> mounts = new LinkedHashMap<>();
        section.section("mounts").ifPresent(names -> {
            for (String name : names.keys()) {
                if (!name.matches("(\\\\|[A-Za-z]:)(\\\\[^\\\\/]+)+\\\\?")) {
                    names.reject(name, "is not the beginning of a Windows path", "such as '\\\\fs\\vms'");
                }
                mounts.put(name.replaceFirst("\\\\$", ""), names.required(name, ValueKind.path(folder)));
            }
        });
        return mounts;
    }

    private Map<String, String> switches() {
        Map<String, String> switches = new LinkedHashMap<>();
        Optional<Section> names = section.section("switches");
        if (names.isPresent()) {
            List<String> keys = new ArrayList<>();
            names.get().keys().forEach(keys::add);
            keys.forEach(key -> switches.put(key, names.get().required(key, ValueKind.TEXT)));
        }
        return switches;
    }
}
