package io.drover.sim.hyperv;

import io.drover.platform.polling.MonotonicClock;
import io.drover.sim.hyperv.host.ClusterStorage;
import io.drover.sim.hyperv.host.EmulatedHost;
import io.drover.sim.hyperv.host.FileServer;
import io.drover.sim.hyperv.host.HostShape;
import io.drover.sim.hyperv.host.ManualTimeline;
import io.drover.sim.hyperv.host.MigrationLink;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.RealTimeline;
import io.drover.sim.hyperv.host.RolePolicy;
import io.drover.sim.hyperv.host.Site;
import io.drover.sim.hyperv.host.Timeline;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.host.VmTemplate;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.misbehaviour.Misbehaviours;
import io.drover.sim.hyperv.schema.Schema;
import io.drover.sim.hyperv.storage.GuestTicks;
import io.drover.sim.hyperv.storage.SharedStorage;
import io.drover.sim.hyperv.storage.Sharing;
import io.drover.sim.hyperv.wire.Authentication;
import io.drover.sim.hyperv.wire.BasicAuthentication;
import io.drover.sim.hyperv.wire.CallQueue;
import io.drover.sim.hyperv.wire.CertificateAuthentication;
import io.drover.sim.hyperv.wire.EncryptedSessions;
import io.drover.sim.hyperv.wire.HttpEndpoint;
import io.drover.sim.hyperv.wire.KerberosAuthentication;
import io.drover.sim.hyperv.wire.ProviderMeter;
import io.drover.sim.hyperv.wire.WsmanService;
import io.drover.sim.samba.SambaHost;
import io.drover.sim.samba.SambaServer;
import io.drover.sim.samba.SambaSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * In-process emulated Hyper-V hosts. Each serves WS-Management on a loopback port, and all share one folder as storage.
 *
 * <p>They mimic Windows as far as its behaviour is known from documentation, third-party clients and recordings. They
 * have never been compared with a real host. Thread-safe.
 */
public final class EmulatedHosts implements AutoCloseable {
    /** The user for Basic authentication. In tests it is also the password. */
    public static final String USER = "drover";

    /** The share that holds VM configurations and disks. */
    public static final String SHARE = "\\\\fs\\vms";

    /** The switch that all hosts have. */
    public static final String SWITCH = "External";

    /** The domain of the hosts. */
    public static final String DOMAIN = "drover.test";

    private static final String VERSION = "10.0.20348";

    /** Large enough for any host to take the VMs of all the others. */
    private static final long HOST_MEMORY_MIB = 1 << 20;

    private static final long VM_MEMORY_MIB = 1024;
    private static final long FEATURES = 0xFFF;

    private final EmulatedHostsSettings settings;
    private final Object lock = new Object();
    private final Timeline timeline;
    private final MonotonicClock timer;
    private final Site site;
    private final Optional<Certificates> certificates;
    private final Map<String, WsmanService> services = new LinkedHashMap<>();
    private final Map<String, HttpEndpoint> endpoints = new LinkedHashMap<>();
    private final Map<String, Integer> ports = new LinkedHashMap<>();

    private @Nullable HttpEndpoint fileServerEndpoint;

    private EmulatedHosts(EmulatedHostsSettings settings) {
        this.settings = settings;
        this.timeline = settings.isManual()
                ? new ManualTimeline(lock, Instant.parse("2026-01-01T00:00:00Z"))
                : new RealTimeline(lock, settings.speed());
        this.timer = new HostsClock(timeline, settings.speed());
        this.site = new Site(
                lock,
                timeline,
                new SharedStorage(settings.directory().resolve("storage")),
                Schema.load(settings.hasNewerProperties()),
                settings.language(),
                settings.tickEvery());
        this.certificates = settings.isHttp()
                ? Optional.empty()
                : Optional.of(Certificates.in(settings.directory().resolve("tls"), names()));
    }

    /** Starts hosts, with their VMs. */
    public static EmulatedHosts start(EmulatedHostsSettings settings) throws IOException {
        EmulatedHosts hosts = new EmulatedHosts(settings);
        try {
            if (settings.samba().isPresent()) {
                hosts.startSamba(settings.samba().get());
            }
            for (int i = 1; i <= settings.hosts(); i++) {
                hosts.add(i);
            }
            for (int i = 0; i < settings.vms(); i++) {
                EmulatedHost host = hosts.site.hosts().get(i % settings.hosts());
                Vm vm = host.create(spec(i + 1));
                host.startNow(vm);
            }
            for (int i = 0; i < settings.hosts(); i++) {
                String name = "HV" + (i + 1);
                hosts.ports.put(name, settings.basePort() == 0 ? 0 : settings.basePort() + i);
                hosts.listen(name);
            }
            return hosts;
        } catch (IOException | RuntimeException e) {
            hosts.close();
            throw e;
        }
    }

    private void startSamba(SambaSettings server) throws IOException {
        Path share = site.storage().resolve("HV1", SHARE);
        site.storage()
                .useSamba(
                        SambaServer.start(settings.directory().resolve("samba"), share, settings.hosts(), server),
                        share);
        // Only Samba decides when a silent host loses its handles.
        site.fileServer().keepHandles(ChronoUnit.YEARS.getDuration());
    }

    /** Returns the real file server, if the settings ask for one. */
    public Optional<SambaServer> samba() {
        return site.storage().samba();
    }

    private Optional<SambaHost> onSamba(EmulatedHost host) {
        return samba().map(server -> server.host(host.hostName()));
    }

    private List<String> names() {
        List<String> names = new ArrayList<>();
        for (int i = 1; i <= settings.hosts(); i++) {
            names.add("hv" + i);
            names.add("hv" + i + "." + DOMAIN);
        }
        return names;
    }

    private void add(int number) {
        EmulatedHost host = site.add(new HostShape(
                "HV" + number, DOMAIN, HOST_MEMORY_MIB, 2, 16, FEATURES, addressOf(number), List.of(SWITCH)));
        services.put(
                host.hostName(),
                new WsmanService(host, host, host.misbehaviours(), timeline, VERSION, settings.language()));
        queue(host.hostName(), settings.queue());
    }

    /** "drover host verify" connects to this address, so it must not lead to another machine. */
    private static String addressOf(int number) {
        return "127.0.2." + (10 + number);
    }

    /** Writes the hosts' names and addresses to a file for the Java property {@code jdk.net.hosts.file}, and returns it. */
    public Path writeNames() throws IOException {
        StringBuilder text = new StringBuilder("127.0.0.1 localhost\n");
        for (int i = 1; i <= settings.hosts(); i++) {
            text.append((settings.hasOwnAddresses() ? addressOf(i) : "127.0.0.1") + " hv" + i + "." + DOMAIN + "\n");
        }
        return Files.writeString(settings.directory().resolve("names"), text);
    }

    /** Returns the template for the VM with this number. */
    public static VmTemplate spec(int number) {
        return spec(String.format(Locale.ROOT, "vm%02d", number));
    }

    /** Returns the template for a VM on the share, whose ID follows from its name. */
    public static VmTemplate spec(String name) {
        return spec(name, SHARE);
    }

    private static VmTemplate spec(String name, String folder) {
        String id = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))
                .toString()
                .toUpperCase(Locale.ROOT);
        return new VmTemplate(id, name, VM_MEMORY_MIB, 2, folder + "\\" + name, SWITCH, true);
    }

    /** Makes all hosts a Windows cluster with a witness, and spreads so many running roles over them, which fail back. */
    public void formWindowsCluster(int roles) {
        synchronized (lock) {
            site.hosts().forEach(site.cluster()::join);
            for (int i = 0; i < roles; i++) {
                EmulatedHost host = site.hosts().get(i % settings.hosts());
                Vm vm = host.create(spec("role" + (i + 1), ClusterStorage.VOLUME));
                host.startNow(vm);
                site.cluster().addRole(vm.name(), host, vm, RolePolicy.FAILING_BACK);
            }
        }
    }

    private void listen(String name) throws IOException {
        InetSocketAddress place = settings.hasOwnAddresses()
                ? new InetSocketAddress(addressOf(hostNames().indexOf(name) + 1), ports.getOrDefault("HV1", 0))
                : new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.getOrDefault(name, 0));
        HttpEndpoint endpoint = open(place, service(name), host(name).misbehaviours());
        ports.put(name, endpoint.port());
        endpoints.put(name, endpoint);
    }

    private HttpEndpoint open(InetSocketAddress place, WsmanService service, Misbehaviours misbehaviours)
            throws IOException {
        List<Authentication> authentications = new ArrayList<>();
        settings.basicPassword().ifPresent(each -> authentications.add(new BasicAuthentication(USER, each)));
        if (!settings.isHttp()) {
            authentications.add(new CertificateAuthentication());
            settings.keytab().ifPresent(each -> authentications.add(new KerberosAuthentication(each, misbehaviours)));
        }
        Optional<EncryptedSessions> encrypted = settings.keytab()
                .filter(_ -> settings.isHttp())
                .map(each -> new EncryptedSessions(new KerberosAuthentication(each, misbehaviours)));
        return new HttpEndpoint(
                place,
                certificates.map(Certificates::ofHosts),
                authentications,
                encrypted,
                service,
                timeline,
                misbehaviours);
    }

    private WsmanService service(String name) {
        return Objects.requireNonNull(services.get(name), name);
    }

    public List<String> hostNames() {
        return List.copyOf(services.keySet());
    }

    /** Returns the host with this name, with or without its domain. */
    public EmulatedHost host(String name) {
        synchronized (lock) {
            return site.find(name)
                    .orElseThrow(() -> new IllegalArgumentException(
                            "no emulated host " + name + " (expected: " + hostNames() + ")"));
        }
    }

    public URI endpoint(String name) {
        String own = host(name).hostName();
        return address(
                settings.hasOwnAddresses() ? own.toLowerCase(Locale.ROOT) + "." + DOMAIN : "localhost",
                Objects.requireNonNull(ports.get(own), name));
    }

    /** Returns where the file server answers WS-Management. The first call opens its port. */
    public synchronized URI fileServerEndpoint() throws IOException {
        if (fileServerEndpoint == null) {
            Misbehaviours none = new Misbehaviours();
            FileServer server = site.fileServer();
            fileServerEndpoint = open(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                    new WsmanService(server, server, none, timeline, VERSION, settings.language()),
                    none);
        }
        return address("localhost", fileServerEndpoint.port());
    }

    /**
     * Returns what the hosts share: their file server, their Windows cluster, and the record of who touched their VMs.
     */
    public Site site() {
        return site;
    }

    private URI address(String host, int port) {
        String scheme = settings.isHttp() ? "http" : "https";
        return URI.create(scheme + "://" + host + ":" + port + "/wsman");
    }

    /** Returns a client TLS context that includes the client certificate. */
    public Optional<SSLContext> clientTls() {
        return certificates.map(Certificates::ofClients);
    }

    /** Returns the certificate that clients must trust, as PEM. */
    public Optional<Path> trustedPem() {
        return certificates.map(Certificates::hostsPem);
    }

    /** Returns the client certificate, as PKCS12. */
    public Optional<Path> clientStore() {
        return certificates.map(Certificates::client);
    }

    /** Returns the guests' own record of what they did. */
    public GuestTicks truth() {
        synchronized (lock) {
            return GuestTicks.read(site.storage());
        }
    }

    /** Describes the data that VMs have lost, one sentence each. Empty if all is there. */
    public List<String> losses() {
        return site.ledger().losses();
    }

    /**
     * Returns the folders through which a host's programs reach shared storage, by the beginning of its Windows paths.
     * They lead nowhere while the host has no power or no storage.
     */
    public Map<String, Path> mounts(String name) {
        return host(name).mounts();
    }

    /** Returns what the hosts' handles leave to others of a file, whose path may lead through a mount. */
    public Sharing sharingOf(Path file) {
        return site.storage().sharingOf(file);
    }

    /** Delays every request to a host by so much real time. Requests wait side by side. */
    public void delay(String name, Duration length) {
        service(host(name).hostName()).meter().setDelay(length);
    }

    /** Sets how fast a host serves calls, in emulated time. No call waits while time is manual. */
    public void queue(String name, CallQueue queue) {
        Duration realTime = Duration.ofNanos((long) (queue.callTime().toNanos() / settings.speed()));
        service(host(name).hostName())
                .meter()
                .setQueue(settings.isManual() ? CallQueue.NONE : new CallQueue(queue.callsAtOnce(), realTime));
    }

    /** Returns how many requests a host has let in. */
    public long calls(String name) {
        return service(host(name).hostName()).meter().count();
    }

    /** Returns what counts the busy time of a host's provider of root/MSCluster. */
    public ProviderMeter provider(String name) {
        return service(host(name).hostName()).provider();
    }

    public Path storage() {
        return site.storage().root();
    }

    /** Resolves a Windows path, as a host sees it, to a path in the storage. */
    public Path resolve(String name, String path) {
        return site.storage().resolve(host(name).hostName(), path);
    }

    /** Returns the time on the hosts' clock. */
    public Instant now() {
        return timeline.instant();
    }

    /** Returns the clock for adapters of these hosts, on which a wait passes as fast as the hosts' time. */
    public MonotonicClock timer() {
        return timer;
    }

    /** Advances the clock, which must be manual. */
    public void advance(Duration length) {
        if (!(timeline instanceof ManualTimeline manual)) {
            throw new IllegalStateException("time passes by itself");
        }
        manual.advance(length);
    }

    /** Turns a host's misbehaviour on or off. */
    public void misbehave(String name, Misbehaviour which, boolean isOn) {
        EmulatedHost host = host(name);
        synchronized (lock) {
            if (which == Misbehaviour.STORAGE_GONE) {
                onSamba(host).ifPresent(client -> client.setHanging(isOn));
            }
            host.misbehaviours().set(which, isOn);
            host.follow();
        }
    }

    /** Cuts a host off from its storage, or reconnects it. Its guests pause and resume by themselves, as on Hyper-V. */
    public void hangShare(String name, boolean isHanging) {
        EmulatedHost host = host(name);
        synchronized (lock) {
            misbehave(name, Misbehaviour.STORAGE_GONE, isHanging);
            for (Vm vm : host.vms()) {
                OtherHands hands = new OtherHands(host, vm);
                if (isHanging) {
                    hands.stallStorage();
                } else {
                    hands.returnStorage();
                }
            }
        }
    }

    /** Reconfigures the migration network. */
    public void network(long mibPerSecond, long dirtyMibPerSecond) {
        site.network(new MigrationLink(mibPerSecond, dirtyMibPerSecond));
    }

    /** Restarts a host's management service. Connections break, and enumerations and jobs are lost. */
    public void restartService(String name) throws IOException {
        EmulatedHost host = host(name);
        HttpEndpoint old = endpoints.remove(host.hostName());
        if (old != null) {
            old.close();
        }
        synchronized (lock) {
            host.restartService();
            service(host.hostName()).restart();
        }
        listen(host.hostName());
    }

    public void powerOff(String name) {
        EmulatedHost host = host(name);
        HttpEndpoint old = endpoints.remove(host.hostName());
        if (old != null) {
            old.close();
        }
        synchronized (lock) {
            onSamba(host).ifPresent(SambaHost::powerOff);
            host.powerOff();
        }
    }

    /** Powers a host back on. It listens on the same port as before. */
    public void powerOn(String name) throws IOException {
        EmulatedHost host = host(name);
        synchronized (lock) {
            service(host.hostName()).restart();
            onSamba(host).ifPresent(SambaHost::powerOn);
            host.powerOn();
        }
        listen(host.hostName());
    }

    @Override
    public synchronized void close() {
        site.close();
        endpoints.values().forEach(HttpEndpoint::close);
        if (fileServerEndpoint != null) {
            fileServerEndpoint.close();
        }
        timeline.close();
        samba().ifPresent(SambaServer::close);
    }
}
