package io.drover.sim.world;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.hyperv.files.DefinitionCopies;
import io.drover.hyperv.files.ShareException;
import io.drover.hyperv.files.ShareException.Kind;
import io.drover.hyperv.files.ShareFiles;
import io.drover.model.text.Words;
import io.drover.model.vm.VmSpec;
import io.drover.sim.model.Progress;
import io.drover.sim.world.HypervFiles.Handle;
import io.drover.sim.world.SimFileServer.Content;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The share as one {@link FileTask} sees it, with sharing modes and injected faults. Operations take no virtual time. */
final class ShareClient implements ShareFiles {
    private final SimHypervisor host;
    private final VmSpec vm;
    private final FileTask task;
    private final SimFileServer server;
    private final FileFaults faults;
    private boolean isFull;
    private boolean wasRefused;

    ShareClient(SimHypervisor host, VmSpec vm, FileTask task) {
        this.host = host;
        this.vm = vm;
        this.task = task;
        this.server = host.world.storage().fileServer();
        this.faults = host.world.storage().fileFaults();
    }

    /** Returns whether the share has been full, or has denied access. */
    boolean wasRefused() {
        return wasRefused;
    }

    @Override
    public List<String> list(String folder) throws IOException {
        return call("list", folder, () -> server.list(folder).orElseThrow(() -> new NoSuchFileException(folder)));
    }

    @Override
    public void probe(String file, Tolerance tolerance) throws IOException {
        call("probe", file, () -> open(file, tolerance));
    }

    @Override
    public byte[] read(String file) throws IOException {
        return call("read", file, () -> open(file, Tolerance.READERS)).text().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public ShareFiles.Stamp stamp(String file) throws IOException {
        Content content = call("stamp", file, () -> open(file, Tolerance.READERS));
        // Stamps are only compared, so any time will do that changes with the content.
        Instant modified = Instant.ofEpochSecond(content.text().hashCode());
        return new ShareFiles.Stamp(content.size(), modified, isLarge(content) ? "" : content.text());
    }

    @Override
    public long size(String file) throws IOException {
        return call("size", file, () -> find(file)).size();
    }

    @Override
    public long freeSpace(String folder) throws IOException {
        return call("free space", folder, () -> isFull ? 0 : Long.MAX_VALUE);
    }

    @Override
    public void write(String file, String text) throws IOException {
        change("write", file, () -> store(file, new Content(vm.id(), text)));
    }

    @Override
    public void createFolder(String folder) throws IOException {
        change("create", folder, () -> server.createFolder(folder));
    }

    @Override
    public void copy(String file, String target, Progress progress) throws IOException {
        boolean isHeld = host.world.files().handleOn(file, vm.id()) != Handle.NONE;
        change("copy", file, () -> {
            Content content = open(file, Tolerance.READERS);
            requireAbsent(target);
            progress.copied(content.size());
            store(target, content);
            if (isLarge(content)) {
                boolean isNeedless = !wasRefused && !isHeld;
                host.world
                        .truth()
                        .usesFiles(
                                FileRule.LARGE_FILES_ARE_RENAMED,
                                isNeedless
                                        ? Optional.of(host.self + " copies " + file + ", which nobody holds")
                                        : Optional.empty(),
                                false);
            }
        });
    }

    @Override
    public void rename(String file, String target) throws IOException {
        change("rename", file, () -> {
            Content content = open(file, Tolerance.NOBODY);
            requireAbsent(target);
            server.delete(file);
            server.put(target, content);
            if (isLarge(content)) {
                host.world.truth().usesFiles(FileRule.LARGE_FILES_ARE_RENAMED, Optional.empty(), false);
            }
        });
    }

    @Override
    public void delete(String path) throws IOException {
        change("delete", path, () -> {
            if (server.has(path)) {
                open(path, Tolerance.NOBODY);
            }
            host.world.files().delete(vm, path, host.self);
        });
    }

    private static boolean isLarge(Content content) {
        return content.size() > DefinitionCopies.LARGE_FILE;
    }

    private Content find(String file) throws IOException {
        return server.file(file).orElseThrow(() -> new NoSuchFileException(file));
    }

    @CanIgnoreReturnValue
    private Content open(String file, Tolerance tolerance) throws IOException {
        Content content = find(file);
        Handle handle = host.world.files().handleOn(file, content.vm());
        if (handle == Handle.EXCLUSIVE || (handle == Handle.SHARED && tolerance == Tolerance.NOBODY)) {
            throw new InUse(file);
        }
        return content;
    }

    private void requireAbsent(String file) throws IOException {
        if (server.has(file)) {
            throw error(Kind.EXISTS, file);
        }
    }

    private void store(String file, Content content) throws IOException {
        if (isFull) {
            throw error(Kind.FULL, file);
        }
        server.put(file, content);
    }

    private interface Effect {
        void apply() throws IOException;
    }

    private void change(String operation, String path, Effect effect) throws IOException {
        call(operation, path, () -> {
            effect.apply();
            host.world.journal().note(host.self + " on the share: " + operation + " " + path);
            return path;
        });
    }

    @CanIgnoreReturnValue
    private <T> T call(String operation, String path, FileTask.Step<T> effect) throws IOException {
        return task.step(() -> {
            requireShare(path);
            Optional<FileFaults.Planned> fault = faults.count(vm.id(), host.self);
            if (fault.isPresent()) {
                host.world
                        .journal()
                        .note(host.self + " meets " + fault.get().kind() + " at: " + operation + " " + path);
                strike(fault.get(), path, effect);
            }
            FileFaults.Kind error = fault.map(FileFaults.Planned::kind)
                    .or(() -> faults.error(host.self, host.kernel.now()))
                    .orElse(null);
            isFull = error == FileFaults.Kind.FULL;
            wasRefused |= isFull;
            if (error == FileFaults.Kind.UNREACHABLE
                    || error == FileFaults.Kind.DENIED
                    || error == FileFaults.Kind.UNKNOWN) {
                throw error(Kind.valueOf(error.name()), path);
            }
            return effect.take();
        });
    }

    private void requireShare(String path) throws IOException {
        switch (host.machine.reachesStorage() ? host.shares().way(vm) : SimShares.Way.LOST) {
            case REACHED -> {}
            case LOST -> throw error(Kind.UNREACHABLE, path);
            case HUNG -> throw error(Kind.SLOW, path);
            case ERROR -> throw error(Kind.UNKNOWN, path);
            case DENIED -> throw error(Kind.DENIED, path);
            case CLOSED -> throw new NoSuchFileException(path);
        }
    }

    private void strike(FileFaults.Planned fault, String path, FileTask.Step<?> effect) throws IOException {
        // The agent may be in the middle of an event, which has to end first.
        host.kernel.after(0, () -> fault.strikes().accept(host.self));
        switch (fault.kind()) {
            case AGENT_CRASH, HOST_CRASH -> throw FileTask.crash();
            case FREEZE, STALL -> task.suspend(fault.nanos());
            case SLOW -> {
                host.kernel.after(fault.nanos(), () -> takeLate(effect));
                throw error(Kind.SLOW, path);
            }
            case FULL, UNREACHABLE, DENIED, UNKNOWN ->
                faults.beginError(host.self, fault.kind(), host.kernel.now() + fault.nanos());
        }
    }

    /** The server has the request, so it takes effect even if its host has died. */
    private void takeLate(FileTask.Step<?> effect) {
        try {

            var _ = effect.take();
        } catch (IOException e) {
            host.world.journal().note("a late operation of " + host.self + " fails: " + e.getMessage());
        }
    }

    private ShareException error(Kind kind, String path) {
        wasRefused |= kind == Kind.DENIED;
        return new ShareException(kind, path, "simulated error: " + Words.of(kind));
    }
}
