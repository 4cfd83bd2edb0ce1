package io.drover.runtime.hostsetup;

import com.google.common.net.InetAddresses;
import com.google.common.util.concurrent.Uninterruptibles;
import io.drover.cli.command.InspectionRequest.Progress;
import io.drover.hyperv.administration.HostReader;
import io.drover.hyperv.calls.ReadAhead;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimSession;
import io.drover.hyperv.wsman.ReadOnlySession;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.report.HostReading;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads the named hosts, and those that they name in turn, side by side and each once. */
final class HostWalk {
    private final List<Address> named;
    private final Function<Address, CimSession> connect;
    private final Progress progress;
    private final Deadline end;
    private final Set<String> known = new ConcurrentSkipListSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> answered = new ConcurrentSkipListSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Queue<Supplier<Optional<HostReading>>> pending = new ConcurrentLinkedQueue<>();

    /** A host that is found may be one that was named by another address, so it waits until those have told their names. */
    private final CountDownLatch introductions;

    /** Where a host is tried. One that is found gets the port of the host that has named it. */
    record Address(String host, int port) {}

    /** Takes what opens a session, which may throw {@link IllegalArgumentException} for a name that is no address. */
    HostWalk(List<Address> named, Function<Address, CimSession> connect, Duration limit, Progress progress) {
        this.named = named;
        this.connect = connect;
        this.progress = progress;
        this.end = MonotonicClock.SYSTEM.in(limit);
        this.introductions = new CountDownLatch(named.size());
    }

    /** Returns the readings by name. Call it once. */
    List<HostReading> readAll() {
        named.forEach(address -> known.add(address.host()));
        named.forEach(address -> pending.add(ReadAhead.of(() -> read(address, introductions::countDown))));
        List<HostReading> readings = new ArrayList<>();
        // A reading adds the hosts that it finds before it ends.
        while (!pending.isEmpty()) {
            pending.remove().get().ifPresent(readings::add);
        }
        readings.sort(Comparator.comparing(HostReading::name));
        return readings;
    }

    private Optional<HostReading> read(Address address, Runnable onIntroduced) {
        progress.began(address.host());
        boolean isIntroduced = false;
        try (ReadOnlySession session = new ReadOnlySession(connect.apply(address), left())) {
            HostReader reader = new HostReader(session);
            HostReader.Names names = reader.names();
            // A host in a workgroup knows no domain.
            String domain = domainOf(names.full().contains(".") ? names.full() : address.host());
            known.addAll(List.of(names.full(), names.computer() + domain));
            isIntroduced = true;
            onIntroduced.run();
            return answered.add(names.full())
                    ? Optional.of(reader.read(
                            names, other -> follow(other.contains(".") ? other : other + domain, address.port())))
                    : Optional.empty();
        } catch (HypervisorException | CimException | IllegalArgumentException e) {
            return Optional.of(HostReading.unread(address.host(), HostReader.gap(HostReading.Part.HOST, e)));
        } finally {
            if (!isIntroduced) {
                onIntroduced.run();
            }
            progress.ended(address.host());
        }
    }

    private Duration left() {
        return Duration.ofNanos(Math.max(1, end.remainingNs()));
    }

    /** Windows gives some names in upper case, for which Kerberos may know no service. */
    private void follow(String host, int port) {
        Address address = new Address(host.toLowerCase(Locale.ROOT), port);
        if (!known.contains(address.host())) {
            pending.add(ReadAhead.of(() -> {
                var _ = Uninterruptibles.awaitUninterruptibly(introductions, left());
                return isNew(address.host()) ? read(address, () -> {}) : Optional.empty();
            }));
        }
    }

    /** A host that was named without its domain, and has not answered, is not tried again with it. */
    private boolean isNew(String host) {
        return known.add(host)
                && named.stream().noneMatch(other -> host.equalsIgnoreCase(other.host() + domainOf(host)));
    }

    private static String domainOf(String name) {
        return InetAddresses.isUriInetAddress(name) || !name.contains(".") ? "" : name.substring(name.indexOf('.'));
    }
}
