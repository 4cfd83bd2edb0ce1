package io.drover.hyperv.failover;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.hyperv.calls.VmFailures;
import io.drover.hyperv.files.CopyMonitor;
import io.drover.hyperv.files.DefinitionChain;
import io.drover.hyperv.files.DefinitionCopies;
import io.drover.hyperv.files.DiskNames;
import io.drover.hyperv.files.EraNote;
import io.drover.hyperv.files.FirstStart;
import io.drover.hyperv.files.Listings;
import io.drover.hyperv.files.Origin;
import io.drover.hyperv.files.RetiredDefinitions;
import io.drover.hyperv.files.ShareException;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hyperv.files.Superseded;
import io.drover.hypervisor.Announcer;
import io.drover.model.VmId;
import io.drover.model.node.QuorumEra;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * Everything that a failover does on the share, for the new owner and for the old host. It makes no call to Hyper-V and
 * starts no thread, so the simulator runs it too. Methods block, and report failures as {@link HypervisorException}.
 * Thread-safe.
 */
public final class FailoverFiles {

    private final ShareFiles files;
    private final InstantSource clock;
    private final Consumer<String> warnings;
    private final DefinitionChain chain;
    private final DefinitionCopies copies;
    private final RetiredDefinitions retired;

    /** @param tags supplies letters and digits that make a folder's name unique */
    public FailoverFiles(ShareFiles files, InstantSource clock, Supplier<String> tags) {
        this(files, clock, tags, LoggerFactory.getLogger(FailoverFiles.class)::warn);
    }

    /** @param warnings receives the failures that do not fail a call, instead of the log */
    public FailoverFiles(ShareFiles files, InstantSource clock, Supplier<String> tags, Consumer<String> warnings) {
        this.warnings = warnings;
        this.files = files;
        this.clock = clock;
        this.chain = new DefinitionChain(files);
        this.copies = new DefinitionCopies(files, tags);
        this.retired = new RetiredDefinitions(files, clock);
    }

    /**
     * Copies a definition. An import in place bars the old host, so it is chosen only for a cause that waiting does not
     * remove: denied access, a full share or a failed test failover.
     *
     * @param host this host's computer name
     */
    public DefinitionImport.Result copyDefinition(
            DefinitionImport request, String host, TestedAbility tested, CopyMonitor monitor) {
        DefinitionPath source = recorded(request.vm());
        try {
            Optional<DefinitionPath> current = chain.current(source);
            if (current.isEmpty()) {
                return withoutDefinition(source);
            }
            source = current.get();
            copies.complete(source, monitor);
            return tested == TestedAbility.FAILED
                    ? new DefinitionImport.Result(source.file(), "this host has failed its test failover")
                    : new DefinitionImport.Result(
                            copies.copy(source, request, host, monitor).file(), "");
        } catch (IOException e) {
            return switch (ShareFailures.kind(e)) {
                case DENIED, FULL -> new DefinitionImport.Result(source.file(), ShareFailures.text(e));
                case LOCKED, SLOW, UNREACHABLE, OTHER_VOLUME, EXISTS, UNKNOWN ->
                    throw ShareFailures.retryLater(request.vm().id(), e);
            };
        }
    }

    /** An original may have been moved, or be hidden from the agent's account. The import searches for it. */
    private static DefinitionImport.Result withoutDefinition(DefinitionPath recorded) throws IOException {
        IOException missing = new NoSuchFileException(recorded.file());
        if (recorded.isCopy()) {
            throw missing;
        }
        return new DefinitionImport.Result(recorded.file(), ShareFailures.text(missing));
    }

    /** See {@link io.drover.hypervisor.HostManagement#locate}. */
    public DefinitionImport.Result locate(VmSpec vm) {
        DefinitionPath recorded = recorded(vm);
        try {
            Optional<DefinitionPath> other = chain.current(recorded).filter(found -> !found.is(recorded));
            return new DefinitionImport.Result(other.map(DefinitionPath::file).orElse(vm.definition()), "");
        } catch (IOException e) {
            throw ShareFailures.exception(e);
        }
    }

    /** Retires the definitions before the copy on record, and moves their memory-sized files into it. */
    public void prepareImport(VmSpec vm, CopyMonitor monitor) {
        try {
            retired.retireBefore(recorded(vm));
        } catch (IOException e) {
            // That is no reason to keep the VM down. It is tried again once the VM runs.
            warnings.accept("vm " + vm.id() + ": its earlier configuration is not yet marked as replaced: "
                    + ShareFailures.text(e));
        }
        try {
            copies.complete(recorded(vm), monitor);
        } catch (IOException e) {
            retryUnlessDenied(vm.id(), e);
        }
    }

    /** See {@link DefinitionCopies#fetchCheckpoints}. */
    public boolean fetchCheckpoints(VmSpec vm, String folder) {
        try {
            return copies.fetchCheckpoints(recorded(vm), folder);
        } catch (IOException e) {
            if (mayHaveCheckpoints(recorded(vm))) {
                throw ShareFailures.retryLater(vm.id(), e);
            }
            retryUnlessDenied(vm.id(), e);
            return false;
        }
    }

    private boolean mayHaveCheckpoints(DefinitionPath copy) {
        try {
            return Origin.of(files, copy)
                    .filter(origin -> origin.checkpointDisks().isEmpty())
                    .isEmpty();
        } catch (IOException e) {
            return true;
        }
    }

    /** Returns the definition that has replaced the one at a path, or else that path. */
    public String latest(VmId vm, String path) {
        Optional<DefinitionPath> found = DefinitionPath.of(path).filter(_ -> Shares.isShared(path));
        try {
            return found.isEmpty() ? path : chain.latest(found.get()).file();
        } catch (IOException e) {
            retryUnlessDenied(vm, e);
            return path;
        }
    }

    /** Hyper-V uses another account than the agent, so it may succeed where the agent is denied. */
    private static void retryUnlessDenied(VmId vm, IOException failure) {
        if (ShareFailures.kind(failure) != ShareException.Kind.DENIED) {
            throw ShareFailures.retryLater(vm, failure);
        }
    }

    /** See {@link io.drover.hypervisor.HostManagement#noteEra}. */
    public long noteEra(VmSpec vm, QuorumEra own) {
        Optional<DefinitionPath> definition =
                DefinitionPath.of(vm.definition()).filter(found -> Shares.isShared(found.file()));
        if (definition.isEmpty()) {
            return own.number();
        }
        long found;
        try {
            found = EraNote.read(files, definition.get())
                    .filter(own::isComparableTo)
                    .map(QuorumEra::number)
                    .orElse(0L);
        } catch (IOException e) {
            retryUnlessDenied(vm.id(), e);
            return 0;
        }
        if (found >= own.number() || own.records().equals(Instant.EPOCH)) {
            return found;
        }
        try {
            EraNote.write(files, definition.get(), own);
            return own.number();
        } catch (IOException e) {
            // That is no reason to keep the VM down. It is tried again once the VM runs.
            warnings.accept(
                    "vm " + vm.id() + ": the forced quorum is not yet noted on its share: " + ShareFailures.text(e));
            return found;
        }
    }

    /** Refuses to run a registration whose definition has been replaced. Its memory and its disks may not match. */
    public void refuseSuperseded(VmId vm, String definition) {
        String latest = latest(vm, definition);
        if (!latest.equalsIgnoreCase(definition)) {
            throw VmFailures.refused(
                    "run",
                    vm,
                    "its configuration has been replaced by " + latest,
                    "turn it off here, and run it on another host");
        }
    }

    /** Tells the old host how a start from a copy has ended. Never fails: {@link #tidy} or the next start repeats it. */
    public void noteStart(DefinitionPath copy, FirstStart outcome) {
        try {
            outcome.write(files, copy);
        } catch (IOException e) {
            warnings.accept("the start from " + copy.folder() + " cannot be recorded: " + ShareFailures.text(e));
        }
    }

    /** See {@link DefinitionCopies#announceMove}. */
    public DefinitionPath announceMove(VmSpec vm, long generation, String host) {
        try {
            retired.deleteOutdatedFiles(recorded(vm));
            return copies.announceMove(recorded(vm), vm, generation, host, clock.instant());
        } catch (IOException e) {
            throw ShareFailures.exception(e);
        }
    }

    /** Returns whether there may be anything to tidy. An agent that may not look at the share has made no copies. */
    public boolean hasFailedOver(VmSpec vm) {
        try {
            return recorded(vm).isCopy() || retired.hasCopies(recorded(vm));
        } catch (IOException e) {
            return false;
        }
    }

    /** See {@link RetiredDefinitions#tidy}. Returns the identifiers of the checkpoints that the VM had at its failover. */
    @CanIgnoreReturnValue
    public List<String> tidy(VmSpec vm, long generation, Predicate<String> isUsed, Announcer acts) {
        try {
            retired.tidy(recorded(vm), vm, generation, isUsed, acts);
            return Origin.of(files, recorded(vm)).map(Origin::checkpoints).orElse(List.of());
        } catch (IOException e) {
            throw ShareFailures.exception(e);
        }
    }

    /**
     * Finds out whether a registration may be removed. First it finishes what a new owner that died has left undone,
     * because the removal would delete the files that are yet to be moved.
     */
    public RetirementFindings examine(VmSpec vm, StaleRegistration stale, CopyMonitor monitor) {
        DefinitionPath current = recorded(vm);
        DefinitionPath old = stale.definition();
        try {
            FirstStart start = FirstStart.of(files, current);
            boolean hasSuccessor = chain.exists(current);
            if (!hasSuccessor && !chain.exists(old)) {
                // After a rollback of the share, the record is wrong until some host can start the VM.
                Optional<DefinitionPath> restored = chain.current(current).filter(found -> !found.is(old));
                hasSuccessor = restored.isPresent();
                current = restored.orElse(current);
                start = FirstStart.of(files, current);
            }
            if (hasSuccessor && !stale.isBusy()) {
                retired.retireBefore(current);
                if (stale.isHostNeeded() || start == FirstStart.DONE) {
                    copies.complete(current, monitor);
                }
            }
            Optional<Superseded> mark = Superseded.of(files, old);
            if (mark.isEmpty() && hasSuccessor && !Listings.contain(files, old.machines())) {
                // A rollback of the share has removed the whole folder.
                mark = Optional.of(retired.supersede(old, current, vm));
            }
            Optional<FirstStart> successor = hasSuccessor ? Optional.of(start) : Optional.empty();
            List<String> disks = mergeableDisks(stale, mark);
            // This is read last, because the removal deletes whatever somebody puts there afterwards.
            boolean hasFiles = chain.exists(old);
            return new RetirementFindings(stale, mark, hasFiles, successor, disks);
        } catch (IOException e) {
            throw ShareFailures.exception(e);
        }
    }

    private List<String> mergeableDisks(StaleRegistration stale, Optional<Superseded> mark) throws IOException {
        Set<String> named = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        mark.ifPresent(found -> named.addAll(found.checkpointDisks()));
        stale.disks().stream().filter(DiskNames::isOfCheckpoint).forEach(named::add);
        List<String> existing = new ArrayList<>();
        for (String disk : named) {
            if (!Shares.isShared(disk) || files.has(disk)) {
                existing.add(disk);
            }
        }
        return existing;
    }

    /** Renames what is left of a definition that its host no longer holds open, if another one has replaced it. */
    public void renameIfReplaced(DefinitionPath definition) {
        try {
            Optional<Superseded> mark = Superseded.of(files, definition);
            if (mark.isPresent() && !chain.latest(definition).is(definition)) {
                retired.putAside(definition, mark.get());
            }
        } catch (IOException e) {
            throw ShareFailures.exception(e);
        }
    }

    boolean exists(DefinitionPath definition) throws IOException {
        return chain.exists(definition);
    }

    private static DefinitionPath recorded(VmSpec vm) {
        return DefinitionPath.of(vm.definition()).orElseThrow();
    }
}
