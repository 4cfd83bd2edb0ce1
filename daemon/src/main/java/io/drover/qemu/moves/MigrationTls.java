package io.drover.qemu.moves;

import io.drover.hypervisor.HypervisorException;
import io.drover.platform.files.PrivateFiles;
import io.drover.qemu.guests.QemuGuest;
import io.drover.qemu.qmp.QemuFailure;
import io.drover.qemu.qmp.QmpConnection;
import io.drover.tls.CertifiedKey;
import io.drover.tls.NodeTls;
import io.drover.tls.Pem;
import io.drover.tls.TlsKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Secures migration streams with the node's current keys. The target chooses: it offers TLS by putting a name from its
 * certificate and an {@code @} before its address. Thread-safe.
 */
public final class MigrationTls {
    private static final String SENDERS = "senders";

    /** The tags of DNS names and IP addresses among a certificate's alternative names. */
    private static final Set<Integer> HOST_TAGS = Set.of(2, 7);

    /** The group ffdhe2048 of RFC 7919. Without one, QEMU searches for a prime before each migration. */
    private static final String DH_PARAMETERS = """
            -----BEGIN DH PARAMETERS-----
            MIIBCAKCAQEA//////////+t+FRYortKmq/cViAnPTzx2LnFg84tNpWp4TZBFGQz
            +8yTnc4kmz75fS/jY2MMddj2gbICrsRhetPfHtXV/WVhJDP1H18GbtCFY2VVPe0a
            87VXE15/V8k1mE8McODmi3fipona8+/och3xWKE2rec1MKzKT0g6eXq8CrGCsyT7
            YdEIqUuyyOP7uWrat2DX9GgdT0Kj3jlN9K5W7edjcrsZCwenyO4KbXCeAvzhzffi
            7MA0BM0oNC9hkXL+nOmFg/+OTxIy7vKBg8P+OxtMb61zO7X8vC7CIAXFjvGDfRaD
            ssbzSibBsu/6iGtCOGEoXJf//////////wIBAg==
            -----END DH PARAMETERS-----
            """;

    private final Optional<NodeTls> tls;

    /** The certificates that QEMU's files hold. */
    private String exported = "";

    public MigrationTls(Optional<NodeTls> tls) {
        this.tls = tls;
    }

    /** Prepares a new QEMU to receive only from agents, and returns the name for its endpoint; empty without TLS. */
    Optional<String> prepareTarget(QemuGuest guest) {
        if (tls.filter(own -> own.mode().connectsWithTls()).isEmpty()) {
            return Optional.empty();
        }
        TlsKeys keys = tls.orElseThrow().keys();
        addCredentials(guest, "server");
        guest.ask("object-add", agentsOf(keys.subject().cluster()));
        guest.ask("migrate-set-parameters", asServer(QmpConnection.arguments()));
        return Optional.of(serverName(keys));
    }

    /** Adds the keys of a prepared target to the arguments for a listening socket. */
    static ObjectNode asServer(ObjectNode arguments) {
        return arguments.put("tls-creds", "server").put("tls-authz", SENDERS);
    }

    /** Adds the keys of a prepared source to the arguments for a connection. */
    static ObjectNode asClient(ObjectNode arguments) {
        return arguments.put("tls-creds", "client");
    }

    /**
     * Prepares a guest for the stream that its target offers.
     *
     * @param serverName empty if the target offers a plain stream
     * @throws HypervisorException if this node cannot or may not use that stream
     */
    void prepareSource(QemuGuest guest, Optional<String> serverName) {
        boolean isPossible = serverName.isPresent()
                ? tls.isPresent()
                : tls.map(own -> own.mode().acceptsPlain()).orElse(true);
        if (!isPossible) {
            throw QemuFailure.refused(
                    "send VM '" + guest.vm() + "'",
                    serverName.isPresent()
                            ? "the target listens with TLS, and this node has no keys"
                            : "this node requires TLS, and the target listens without it",
                    "give both the same tls.mode");
        }
        ObjectNode parameters = QmpConnection.arguments().put("tls-creds", "");
        if (serverName.isPresent()) {
            // An earlier attempt may have left keys behind. QEMU runs commands in order, and refuses this one if not.
            guest.tell("object-del", QmpConnection.arguments().put("id", "client"));
            addCredentials(guest, "client");
            asClient(parameters).put("tls-hostname", serverName.get());
        }
        guest.ask("migrate-set-parameters", parameters);
    }

    private void addCredentials(QemuGuest guest, String side) {
        guest.ask(
                "object-add",
                QmpConnection.arguments()
                        .put("qom-type", "tls-creds-x509")
                        .put("id", side)
                        .put("endpoint", side)
                        .put("dir", export().toString())

                        // The node has checked its own keys, and QEMU would refuse an expired authority beside a valid
                        // one.
                        .put("sanity-check", false)
                        .put("verify-peer", true));
    }

    /** Writes the keys under the file names that QEMU expects, unless they are current. */
    private synchronized Path export() {
        NodeTls own = tls.orElseThrow();
        Path folder = own.folder().path().resolve("qemu");
        CertifiedKey identity = own.keys().identity();
        String chain = Pem.format(identity.chain());
        String trusted = Pem.format(Stream.concat(
                        own.keys().trusted().stream(), identity.chain().stream().skip(1))
                .distinct()
                .toList());
        if (exported.equals(chain + trusted) && Files.exists(folder)) {
            return folder;
        }
        try {
            PrivateFiles.createFolder(folder);
            PrivateFiles.write(folder.resolve("dh-params.pem"), DH_PARAMETERS);
            PrivateFiles.write(folder.resolve("ca-cert.pem"), trusted);
            for (String side : List.of("server", "client")) {
                PrivateFiles.write(folder.resolve(side + "-cert.pem"), chain);
                PrivateFiles.write(folder.resolve(side + "-key.pem"), Pem.format(identity.key()));
            }
        } catch (IOException e) {
            throw new HypervisorException(
                    HypervisorException.Kind.FAILED, "cannot write QEMU's keys: " + e, "make " + folder + " writable");
        }
        exported = chain + trusted;
        return folder;
    }

    /** QEMU matches a subject as text, in which role and cluster may come in either order and among other attributes. */
    private static ObjectNode agentsOf(String cluster) {
        ObjectNode list = QmpConnection.arguments()
                .put("qom-type", "authz-list")
                .put("id", SENDERS)
                .put("policy", "deny");
        ArrayNode rules = list.putArray("rules");
        for (String pair : List.of(
                "OU=agent,O=" + cluster,
                "O=" + cluster + ",OU=agent",
                "OU=agent,*,O=" + cluster,
                "O=" + cluster + ",*,OU=agent")) {
            for (String match : List.of(pair, pair + ",*", "*," + pair, "*," + pair + ",*")) {
                rules.addObject().put("match", match).put("policy", "allow").put("format", "glob");
            }
        }
        return list;
    }

    private static String serverName(TlsKeys keys) {
        try {
            return Stream.ofNullable(keys.identity().certificate().getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> HOST_TAGS.contains(name.get(0)))
                    .map(name -> name.get(1).toString())
                    .findFirst()
                    .orElse(keys.subject().name());
        } catch (CertificateParsingException e) {
            return keys.subject().name();
        }
    }
}
