package io.drover.fencing.redfish;

import io.drover.config.FencingConfig;
import io.drover.fencing.FencingDevice;
import io.drover.fencing.FencingException;
import io.drover.fencing.PasswordFile;
import io.drover.fencing.PowerReading;
import io.drover.fencing.Secret;
import io.drover.model.node.HostFinding;
import io.drover.model.node.PowerState;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Controls a node's power through a Redfish service. The login and the path of the node's system are kept. Each
 * request checks the system's identity against the enrolled one, so a replaced controller or a moved blade is detected
 * before its answer is trusted. Thread-safe.
 */
public final class RedfishDevice implements FencingDevice {
    /** A service may manage a whole chassis. With more systems than this, the path must be configured. */
    private static final int SYSTEMS_MAX = 128;

    private static final int PAGES_MAX = 16;
    private static final int NAMED_MAX = 4;

    /** Below the probe's timeout, so that what was found by then is told. */
    private static final Duration WALK = Duration.ofSeconds(100);

    private final FencingConfig.Redfish config;
    private final Supplier<Secret> password;
    private final ServiceConnection connection;
    private final Login login;

    /** Where a search has found the enrolled system; null before that. */
    private volatile @Nullable String foundAt;

    /** Creates the device without connecting. */
    public RedfishDevice(FencingConfig.Redfish config) {
        this(config, new PasswordFile(config.passwordFile())::read);
    }

    /** Creates a device whose password does not come from its file. */
    public RedfishDevice(FencingConfig.Redfish config, Supplier<Secret> password) {
        this.config = config;
        this.password = password;
        connection = new ServiceConnection(config.url(), config.trust());
        login = new Login(connection, config.user());
    }

    /**
     * Returns the SHA-256 of a service's certificate, as 64 hexadecimal digits. It ends the handshake, and so sends nothing.
     *
     * @throws FencingException if the service shows none
     */
    public static String fingerprintOf(URI url, Deadline deadline) {
        try {
            new ServiceConnection(url, FencingConfig.Trust.Fingerprint.NOBODY).root(deadline);
        } catch (FencingException e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof PinnedCertificate.OtherCertificateException other) {
                    return other.fingerprint;
                }
            }
            throw e;
        }
        throw new AssertionError("a certificate has a digest of zeros");
    }

    @Override
    public String name() {
        return "redfish " + config.url();
    }

    @Override
    public PowerReading read(Deadline deadline) {
        try {
            return enrolled(session(deadline)).power();
        } catch (FencingException e) {
            return new PowerReading(PowerState.UNKNOWN, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the parts of the node that are not well. Blocks for up to 100 seconds.
     *
     * @throws FencingException if the service does not tell
     */
    public List<HostFinding> health() {
        return health(MonotonicClock.SYSTEM.in(WALK));
    }

    List<HostFinding> health(Deadline deadline) {
        Session session = session(deadline);
        return HealthWalk.of(session, enrolled(session), connection.root(deadline));
    }

    @Override
    public void requestOff(Deadline deadline) {
        // Only a forced power-off will do: guests keep running during a graceful shutdown.
        reset(PowerState.OFF, List.of("ForceOff"), deadline);
    }

    @Override
    public void requestOn(Deadline deadline) {
        reset(PowerState.ON, List.of("On", "ForceOn"), deadline);
    }

    private void reset(PowerState wanted, List<String> types, Deadline deadline) {
        Session session = session(deadline);
        ComputerSystem system = enrolled(session);
        // Controllers refuse to power off a system that is already off.
        if (system.power().power() != wanted) {
            order(session, system, types);
        }
    }

    private static void order(Session session, ComputerSystem system, List<String> types) {
        String target = system.resetTarget()
                .orElseThrow(() -> new FencingException(system.path() + " offers no #ComputerSystem.Reset"));
        Set<String> offered = system.resetInfo()
                .map(info -> ComputerSystem.resetTypes(session.get(info)))
                .orElseGet(system::resetTypes);
        String type = types.stream()
                // If the controller lists no types, just try one.
                .filter(each -> offered.isEmpty() || offered.contains(each))
                .findFirst()
                .orElseThrow(() -> new FencingException(system.path() + " offers the resets " + new TreeSet<>(offered)
                        + " (expected: one of " + types + ")"));
        session.post(target, JsonNodeFactory.instance.objectNode().put("ResetType", type));
    }

    /** Returns the node's system after checking that it is the enrolled one. */
    private ComputerSystem enrolled(Session session) {
        if (config.system().isEmpty()) {
            return foundBefore(session).orElseGet(() -> searched(session));
        }
        String path = config.system().get();
        ComputerSystem system = new ComputerSystem(path, session.get(path));
        Optional<String> mismatch = system.mismatch(config.identity());
        if (mismatch.isPresent()) {
            throw new FencingException("not the configured system: " + mismatch.get());
        }
        return system;
    }

    private Optional<ComputerSystem> foundBefore(Session session) {
        return Optional.ofNullable(foundAt)
                .map(path -> new ComputerSystem(path, session.ask(path).body()))
                .filter(system -> system.mismatch(config.identity()).isEmpty());
    }

    /** Checks every system, because an identity that two of them claim proves nothing. */
    private ComputerSystem searched(Session session) {
        foundAt = null;
        List<ComputerSystem> all = systems(session).stream()
                .map(path -> new ComputerSystem(path, session.get(path)))
                .toList();
        List<ComputerSystem> found = all.stream()
                .filter(system -> system.mismatch(config.identity()).isEmpty())
                .toList();
        if (found.size() != 1) {
            throw new FencingException(
                    (found.isEmpty() ? "it belongs to another server" : "several of its systems match")
                            + " (expected: one system that has " + expected()
                            + "); it has "
                            + all.stream()
                                    .limit(NAMED_MAX)
                                    .map(ComputerSystem::identity)
                                    .collect(Collectors.joining("; ")));
        }
        foundAt = found.get(0).path();
        return found.get(0);
    }

    private static List<String> systems(Session session) {
        List<String> paths = new ArrayList<>();
        String page = ServiceConnection.ROOT + "Systems";
        for (int pages = 0; pages < PAGES_MAX && !page.isEmpty(); pages++) {
            JsonNode collection = session.get(page);
            collection
                    .path("Members")
                    .forEach(member -> paths.add(member.path("@odata.id").asString("")));
            if (paths.size() > SYSTEMS_MAX) {
                break;
            }
            page = collection.path("Members@odata.nextLink").asString("");
        }
        if (paths.size() > SYSTEMS_MAX || !page.isEmpty()) {
            throw new FencingException("the service has more than " + SYSTEMS_MAX + " systems or " + PAGES_MAX
                    + " pages of them (expected: the key system, with the path of the right one)");
        }
        return paths;
    }

    private String expected() {
        return Stream.of(
                        config.identity().uuid().map(uuid -> "UUID " + uuid),
                        config.identity().serial().map(serial -> "SerialNumber " + serial))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(" and "));
    }

    private Session session(Deadline deadline) {
        return new Session(connection, login, password.get(), deadline);
    }

    @Override
    public void close() {
        login.end();
        connection.close();
    }

    @Override
    public String toString() {
        return name();
    }
}
