package io.drover.hyperv.administration;

import com.google.common.primitives.Longs;
import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.calls.ReadAhead;
import io.drover.hyperv.management.HostRegistry;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.report.PatchLevel;
import io.drover.model.report.PatchLevel.Update;
import io.drover.model.text.NameOrder;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the {@link PatchLevel} of a host with six calls. They begin with its creation, side by side. */
final class PatchReader {
    private static final String VERSION = "SOFTWARE\\Microsoft\\Windows NT\\CurrentVersion";
    private static final String SERVICING = "SOFTWARE\\Microsoft\\Windows\\CurrentVersion\\Component Based Servicing";
    private static final String AUTO_UPDATE =
            "SOFTWARE\\Microsoft\\Windows\\CurrentVersion\\WindowsUpdate\\Auto Update";

    /** InstalledOn is a text, which WMI writes in the American order whatever the host's language is. */
    private static final DateTimeFormatter INSTALLED_ON =
            DateTimeFormatter.ofPattern("M/d/uuuu", Locale.ROOT).withResolverStyle(ResolverStyle.STRICT);

    /** Of one day's updates, the one with the highest number counts as the last. */
    private static final Comparator<Update> AGE =
            Comparator.comparing(Update::installedOn).thenComparing(Update::id, NameOrder::compare);

    private final HostCalls calls;
    private final Set<String> troubles = new ConcurrentSkipListSet<>();
    private final Supplier<Optional<Windows>> windows;
    private final Supplier<Optional<OptionalLong>> revision;
    private final Supplier<Optional<Update>> lastUpdate;
    private final Supplier<Optional<Boolean>> isRebootPending;
    private final Supplier<Optional<String>> processor;

    private record Windows(String name, OptionalLong build, Optional<Instant> bootedAt) {
        static final Windows UNREAD = new Windows("", OptionalLong.empty(), Optional.empty());
    }

    PatchReader(HostCalls calls) {
        this.calls = calls;
        windows = ahead(this::windows);
        revision = ahead(() ->
                Optional.of(new HostRegistry(calls, "cannot read the revision of Windows").number(VERSION, "UBR")));
        lastUpdate = ahead(this::lastUpdate);
        isRebootPending = ahead(this::isRebootPending);
        processor = ahead(this::processor);
    }

    /** Waits for the answers. */
    PatchLevel level() {
        Windows system = windows.get().orElse(Windows.UNREAD);
        return new PatchLevel(
                system.name(),
                system.build(),
                revision.get().orElse(OptionalLong.empty()),
                lastUpdate.get(),
                system.bootedAt(),
                isRebootPending.get(),
                processor.get().orElse(""),
                List.copyOf(troubles));
    }

    private Optional<Windows> windows() {
        return calls
                .list("the version of Windows", CimQuery.all(CimNamespace.CIMV2.cimClass("Win32_OperatingSystem")))
                .stream()
                .findFirst()
                .map(row -> new Windows(
                        row.text("Caption")
                                .orElse("")
                                .replaceFirst("^Microsoft\\s", "")
                                .strip(),
                        row.text("BuildNumber")
                                .map(Longs::tryParse)
                                .map(OptionalLong::of)
                                .orElse(OptionalLong.empty()),
                        row.instant("LastBootUpTime")));
    }

    private Optional<Update> lastUpdate() {
        CimQuery query = CimQuery.of(CimNamespace.CIMV2, "SELECT HotFixID, InstalledOn FROM Win32_QuickFixEngineering");
        return calls.list("the installed updates", query).stream()
                .flatMap(this::dated)
                .max(AGE);
    }

    /** Returns nothing for an update without a date, as one that waits for a reboot may be. */
    private Stream<Update> dated(CimInstance row) {
        String day = row.text("InstalledOn").orElse("").strip();
        try {
            return row
                    .text("HotFixID")
                    .filter(_ -> !day.isEmpty())
                    .map(id -> new Update(id, LocalDate.parse(day, INSTALLED_ON)))
                    .stream();
        } catch (DateTimeParseException e) {
            // Any of the others might then pass for the last.
            throw ErrorCodes.exception(
                    "cannot read the installed updates", HypervProblem.UNKNOWN, "'" + day + "' is no date");
        }
    }

    /** Asks for the keys' parents, because every Windows has the first, so that its answer can prove an absence. */
    private Optional<Boolean> isRebootPending() {
        HostRegistry registry = new HostRegistry(calls, "cannot read whether a reboot is pending");
        return registry.keysIn(SERVICING)
                .filter(keys -> !keys.isEmpty())
                .map(keys -> keys.stream().anyMatch("RebootPending"::equalsIgnoreCase)
                        || registry.keysIn(AUTO_UPDATE).orElse(List.of()).stream()
                                .anyMatch("RebootRequired"::equalsIgnoreCase));
    }

    private Optional<String> processor() {
        return Optional.of(
                calls
                        .list("the processors", CimQuery.of(CimNamespace.CIMV2, "SELECT Name FROM Win32_Processor"))
                        .stream()
                        .flatMap(row -> row.text("Name").stream())
                        .map(name -> name.replaceAll("\\((?:R|TM)\\)", "")
                                .replaceAll("\\s+", " ")
                                .strip())
                        .distinct()
                        .collect(Collectors.joining(", ")));
    }

    private <T> Supplier<Optional<T>> ahead(Supplier<Optional<T>> read) {
        return ReadAhead.of(() -> {
            try {
                return read.get();
            } catch (HypervisorException | CimException e) {
                troubles.add(String.valueOf(e.getMessage()));
                return Optional.empty();
            }
        });
    }
}
