package io.drover.runtime;

import io.drover.coordination.Listing;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Versioned;
import io.drover.hypervisor.HostFiles;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.Certainty;
import io.drover.model.NodeId;
import io.drover.model.report.HostedVm;
import io.drover.model.report.LocalFolder;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.HostPath;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.node.port.Failures;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the other VMs that need a file of this host: those on record, and those that only the host has. Thread-safe. */
final class DiskUsers {
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final NodeId self;
    private final Optional<LocalFolder> localFolder;
    private final RecordStore records;
    private final HostFiles files;
    private final Supplier<List<HostedVm>> hosted;
    private final Executor looks;

    /** @param detail who needs which file, or why that is unknown */
    record Use(Certainty isNeeded, String detail) {}

    /** A VM's name and its files. */
    private record User(String name, List<DiskSpec> disks) {}

    /**
     * Asks nobody yet.
     *
     * @param hosted reads the VMs of a host that keeps their definitions
     * @param looks runs what may hang with another VM's storage
     */
    DiskUsers(
            NodeId self,
            Optional<LocalFolder> localFolder,
            RecordStore records,
            HostFiles files,
            Supplier<List<HostedVm>> hosted,
            Executor looks) {
        this.self = self;
        this.localFolder = localFolder;
        this.records = records;
        this.files = files;
        this.hosted = hosted;
        this.looks = looks;
    }

    /** Returns whether another VM needs one of these files. Blocks for ten seconds at most. */
    Use of(VmSpec vm, List<String> paths) {
        if (paths.isEmpty()) {
            return new Use(Certainty.NO, "");
        }
        try {
            return records.survey(RecordKind.VMS)
                    .thenApplyAsync(all -> among(all, vm, paths), looks)
                    .toCompletableFuture()
                    .get(DEADLINE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            return new Use(Certainty.UNKNOWN, String.valueOf(Failures.cause(e).getMessage()));
        } catch (TimeoutException e) {
            return new Use(Certainty.UNKNOWN, "no answer within " + DEADLINE.toSeconds() + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Use(Certainty.UNKNOWN, "interrupted");
        }
    }

    private Use among(Listing<VmRecord> all, VmSpec vm, List<String> paths) {
        Map<HostPath, String> wanted = new HashMap<>();
        paths.forEach(path -> PathSpellings.asFarAsKnown(path).forEach(spelling -> wanted.put(spelling, path)));
        List<User> users = all.records().stream()
                .map(Versioned::value)
                .filter(other -> !other.id().equals(vm.id()))
                .map(other -> new User(other.id().value(), filesHere(other)))
                .collect(Collectors.toCollection(ArrayList::new));
        // Names come first, since they need no storage to answer.
        Optional<Use> named = named(users, wanted);
        if (named.isPresent()) {
            return named.get();
        }
        hosted.get().stream()
                .filter(other -> vm.hypervisorId().isEmpty()
                        ? !other.name().equalsIgnoreCase(vm.id().value())
                        : !other.hypervisorId().equalsIgnoreCase(vm.hypervisorId()))
                .forEach(other -> users.add(new User(other.name(), other.disks())));
        Use behindLinks = reached(users, wanted);
        return behindLinks.isNeeded == Certainty.NO && !all.unreadable().isEmpty()
                ? new Use(Certainty.UNKNOWN, "the record of " + all.unreadable().firstKey() + " cannot be read")
                : behindLinks;
    }

    /** The same path on another host's own disks is another file. */
    private List<DiskSpec> filesHere(VmRecord record) {
        VmSpec other = record.spec();
        List<DiskSpec> disks = new ArrayList<>(other.disks());
        if (record.phase().node().filter(node -> !node.equals(self)).isPresent()) {
            disks.removeIf(disk -> !disk.path().startsWith("/") && !Shares.isShared(disk.path()));
            localFolder.ifPresent(folder -> disks.removeAll(folder.localDisks(other)));
        }
        if (!other.bootImage().isEmpty()) {
            disks.add(new DiskSpec(other.bootImage(), "raw"));
        }
        return disks;
    }

    private static Optional<Use> named(List<User> users, Map<HostPath, String> wanted) {
        return users.stream()
                .flatMap(user -> user.disks.stream()
                        .flatMap(disk -> Stream.ofNullable(wanted.get(HostPath.of(disk.path()))))
                        .map(path -> needs(user, path)))
                .findFirst();
    }

    private Use reached(List<User> users, Map<HostPath, String> wanted) {
        Use found = new Use(Certainty.NO, "");
        for (User user : users) {
            for (DiskSpec disk : user.disks) {
                try {
                    Optional<String> path = spellingsOfChain(disk).stream()
                            .flatMap(spelling -> Stream.ofNullable(wanted.get(spelling)))
                            .findFirst();
                    if (path.isPresent()) {
                        return needs(user, path.get());
                    }
                } catch (NoSuchFileException e) {
                    // A link that leads nowhere leads to none of these files.
                } catch (IOException | HypervisorException e) {
                    found = new Use(Certainty.UNKNOWN, "a disk of " + user.name + " cannot be read: " + e.getMessage());
                }
            }
        }
        return found;
    }

    private List<HostPath> spellingsOfChain(DiskSpec disk) throws IOException {
        List<HostPath> all = new ArrayList<>(PathSpellings.of(disk.path()));
        for (String backing : files.backingFilesOf(disk)) {
            all.addAll(PathSpellings.of(backing));
        }
        return all;
    }

    private static Use needs(User user, String path) {
        return new Use(Certainty.YES, "VM '" + user.name + "' needs '" + path + "'");
    }
}
