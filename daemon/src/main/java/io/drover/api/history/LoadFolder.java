package io.drover.api.history;

import com.google.protobuf.Timestamp;
import io.drover.model.report.GuestReport;
import io.drover.model.report.NodeReport;
import io.drover.model.report.ResourceReport;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.LoadPoint;
import io.drover.proto.v1.LoadSample;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The load of this host and its guests in the last day, a file for each hour. Blocks on the disk; thread-safe. */
public final class LoadFolder {
    private static final Duration EVERY = Duration.ofMinutes(1);
    private static final int HOURS_KEPT = 25;
    private static final Logger LOG = LoggerFactory.getLogger(LoadFolder.class);

    private final Path folder;
    private double busySum;
    private int reports;
    private Instant dueAt = Instant.MIN;

    public LoadFolder(Path folder) {
        this.folder = folder;
    }

    /** Takes this node's latest report. Those of a minute become one sample. */
    public synchronized void add(NodeReport report, Instant now) {
        busySum += report.resources().cpuLoad() * report.resources().cpus();
        reports++;
        if (now.isBefore(dueAt)) {
            return;
        }
        LoadSample sample = sample(report, busySum / reports, now);
        busySum = 0;
        reports = 0;
        dueAt = now.truncatedTo(ChronoUnit.MINUTES).plus(EVERY);
        try {
            append(sample, now);
        } catch (IOException e) {
            LOG.debug("load: {} cannot be written: {}", folder, e.toString());
        }
    }

    private static LoadSample sample(NodeReport report, double busy, Instant now) {
        ResourceReport host = report.resources();
        LoadSample.Builder sample = LoadSample.newBuilder()
                .setHost(LoadPoint.newBuilder()
                        .setAt(Times.toProto(now.truncatedTo(ChronoUnit.SECONDS)))
                        .setProcessors(busy)
                        .setMemory(Math.max(0, host.memoryTotal() - host.memoryAvailable())));
        report.guests().stream()
                .filter(GuestReport::isInMemory)
                .forEach(guest -> sample.putGuests(
                        guest.vm().value(),
                        LoadPoint.newBuilder()
                                .setProcessors(host.guestLoads().getOrDefault(guest.vm(), 0.0))
                                .setMemory(guest.memory())
                                .build()));
        return sample.build();
    }

    /** The files take turns, so one that has another day's hour begins anew. */
    private void append(LoadSample sample, Instant now) throws IOException {
        Path file = Files.createDirectories(folder).resolve(hour(now) % HOURS_KEPT + ".load");
        List<LoadSample> kept = new ArrayList<>();
        boolean isWhole = read(file, kept::add);
        boolean goesOn = isWhole
                && kept.stream()
                        .allMatch(old -> hour(Times.fromProto(old.getHost().getAt())) == hour(now));
        try (OutputStream out = Files.newOutputStream(
                file,
                StandardOpenOption.CREATE,
                goesOn ? StandardOpenOption.APPEND : StandardOpenOption.TRUNCATE_EXISTING)) {
            sample.writeDelimitedTo(out);
        }
    }

    private static long hour(Instant time) {
        return time.getEpochSecond() / Duration.ofHours(1).toSeconds();
    }

    /** Returns whether the file could be read to its end. A loss of power may tear that. */
    private static boolean read(Path file, Consumer<LoadSample> samples) {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            for (LoadSample next = LoadSample.parseDelimitedFrom(in);
                    next != null;
                    next = LoadSample.parseDelimitedFrom(in)) {
                samples.accept(next);
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the last day of a guest, or of the host if the name is empty; oldest first. */
    public synchronized List<LoadPoint> lastDay(String vm, Instant now) {
        SortedMap<Instant, LoadPoint> points = new TreeMap<>();
        for (int hour = 0; hour < HOURS_KEPT; hour++) {
            read(folder.resolve(hour + ".load"), sample -> {
                Timestamp at = sample.getHost().getAt();
                Optional.ofNullable(
                                vm.isEmpty()
                                        ? sample.getHost()
                                        : sample.getGuestsMap().get(vm))
                        .ifPresent(point -> points.put(
                                Times.fromProto(at), point.toBuilder().setAt(at).build()));
            });
        }
        return List.copyOf(points.tailMap(now.minus(Duration.ofDays(1))).values());
    }
}
