package io.drover.hyperv.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.hyperv.files.ShareException.Kind;
import io.drover.hypervisor.Mounts;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountedSharesTest {
    private static final String SOURCE = "\\\\fs\\vms\\a.vmrs";
    private static final String FOLDER = "\\\\fs\\vms\\new\\folder";
    private static final String TARGET = FOLDER + "\\b.vmrs";
    private static final int SIZE = 9 << 20;
    private static final Duration LIMIT = Duration.ofSeconds(2);
    private static final FileCalls REAL = new PosixFileCalls((file, tolerance) -> true);

    /** This many progress reports take longer than the limit. */
    private static final int REPORTS = 22;

    @TempDir
    Path server;

    private Mounts mounts;
    private ShareFiles files;
    private final Semaphore permits = new Semaphore(0);
    private final AtomicLong written = new AtomicLong();
    private final CountDownLatch deleted = new CountDownLatch(1);

    @BeforeEach
    void createShare() throws IOException {
        Files.write(Files.createDirectory(server.resolve("vms")).resolve("a.vmrs"), new byte[SIZE]);
        mounts = new Mounts(Map.of("\\\\fs", server));
        files = new MountedShares(mounts);
    }

    @Test
    void theTargetAppearsOnlyAfterTheLastReport() throws IOException {
        List<Long> reports = new ArrayList<>();
        files.copy(SOURCE, TARGET, bytes -> {
            assertThat(files.has(TARGET)).isFalse();
            reports.add(bytes);
        });
        assertThat(reports).isSorted().endsWith((long) SIZE);
        assertThat(files.stamp(TARGET).digest()).isEqualTo(files.stamp(SOURCE).digest());
    }

    @Test
    void aCopyThatAdvancesMayExceedTheLimit() throws IOException {
        paced(bytes -> permits.acquireUninterruptibly()).copy(SOURCE, TARGET, bytes -> permits.release());
        assertThat(files.has(TARGET)).isTrue();
    }

    @Test
    void theFinalFlushMayExceedTheLimit() throws IOException {
        paced(bytes -> permits.acquireUninterruptibly(bytes == SIZE ? REPORTS : 0))
                .copy(SOURCE, TARGET, bytes -> permits.release(bytes == SIZE ? 1 : 0));
        assertThat(files.has(TARGET)).isTrue();
    }

    @Test
    void aStalledCopyIsGivenUpAndDoesNotResume() throws Exception {
        assertKind(Kind.SLOW, () -> stalling().copy(SOURCE, TARGET));
        assertStopsAndCleansUp();
    }

    @Test
    void aCopyCanBeCancelledWhileItHangs() throws Exception {
        IOException cancellation = new IOException("cancelled");
        assertThatThrownBy(() -> stalling().copy(SOURCE, TARGET, bytes -> {
                    throw cancellation;
                }))
                .isSameAs(cancellation);
        assertStopsAndCleansUp();
    }

    @Test
    void aCopyRemovesWhatACrashLeftOfItsTarget() throws IOException {
        files.write(TARGET + ".0123abcd.partial", "");
        files.write(FOLDER + "\\c.vmrs.0123abcd.partial", "");
        files.copy(SOURCE, TARGET);
        assertThat(files.list(FOLDER)).containsExactly("b.vmrs", "c.vmrs.0123abcd.partial");
    }

    @Test
    void neitherCopyNorRenameReplaces() throws IOException {
        files.write(TARGET, "kept");
        assertKind(Kind.EXISTS, () -> files.copy(SOURCE, TARGET));
        assertKind(Kind.EXISTS, () -> files.rename(SOURCE, TARGET));
        assertThat(files.read(TARGET)).asString().isEqualTo("kept");
    }

    @Test
    void aRenameCreatesFoldersButStaysOnItsShare() throws IOException {
        Files.createDirectory(server.resolve("other"));
        assertKind(Kind.OTHER_VOLUME, () -> files.rename(SOURCE, "\\\\fs\\other\\a.vmrs"));
        assertThatThrownBy(() -> files.rename(SOURCE + "x", TARGET)).isInstanceOf(NoSuchFileException.class);
        assertThat(server.resolve("vms/new")).doesNotExist();
        files.rename(SOURCE, TARGET);
        assertThat(files.has(SOURCE)).isFalse();
        assertThat(files.size(TARGET)).isEqualTo(SIZE);
    }

    @Test
    void aLostShareIsNeitherEmptyNorCreatedAgain() throws IOException {
        Files.move(server.resolve("vms"), server.resolve("away"));
        assertKind(Kind.UNREACHABLE, () -> files.read(SOURCE));
        assertKind(Kind.UNREACHABLE, () -> files.listIfAny(FOLDER));
        assertKind(Kind.UNREACHABLE, () -> files.freeSpace(FOLDER));
        assertKind(Kind.UNREACHABLE, () -> files.delete(SOURCE));
        assertKind(Kind.UNREACHABLE, () -> files.write(TARGET, ""));
        assertThat(server.resolve("vms")).doesNotExist();
    }

    @Test
    void aHeldFileShowsOnlyItsSize() throws IOException {
        ShareFiles held = new MountedShares(mounts, new PosixFileCalls((file, tolerance) -> false), LIMIT);
        assertThat(held.size(SOURCE)).isEqualTo(SIZE);
        assertKind(Kind.LOCKED, () -> held.copy(SOURCE, TARGET));
        assertKind(Kind.LOCKED, () -> held.rename(SOURCE, TARGET));
    }

    @Test
    void twoHostsMayWriteOneFileAtOnce() throws Exception {
        FutureTask<String> other = new FutureTask<>(writing("a longer note"));
        new Thread(other).start();
        List<String> written = List.of(writing("short").call(), other.get());
        assertThat(files.read(TARGET)).asString().isIn(written);
        assertThat(files.list(FOLDER)).containsExactly("b.vmrs");
    }

    private Callable<String> writing(String text) {
        return () -> {
            for (int i = 0; i < 20; i++) {
                files.write(TARGET, text);
            }
            return text;
        };
    }

    /** Returns shares whose copy writes real data, but hangs until it gets permits. */
    private ShareFiles stalling() {
        return withCopy((file, target, mayContinue) -> REAL.copy(file, target, bytes -> {
            permits.acquireUninterruptibly();
            written.set(bytes);
            return mayContinue.test(bytes);
        }));
    }

    private void assertStopsAndCleansUp() throws Exception {
        permits.release(SIZE);
        deleted.await();
        assertThat(written).hasValueLessThan(1 << 20);
        assertThat(files.list(FOLDER)).isEmpty();
    }

    /** Returns shares whose copy runs a step after each of 32 blocks. It flushes nothing, so a busy disk cannot stall it. */
    private ShareFiles paced(LongConsumer step) {
        return withCopy((file, target, mayContinue) -> {
            Files.createFile(target.local());
            for (long bytes = 0; bytes <= SIZE && mayContinue.test(bytes); bytes += SIZE / 32) {
                step.accept(bytes);
            }
        });
    }

    private interface Copy {
        void run(SharePath file, SharePath target, LongPredicate mayContinue) throws IOException;
    }

    private ShareFiles withCopy(Copy copy) {
        FileCalls calls = (FileCalls) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {FileCalls.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("copy")) {
                        copy.run((SharePath) arguments[0], (SharePath) arguments[1], (LongPredicate) arguments[2]);
                        return null;
                    }
                    try {
                        return method.invoke(REAL, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    } finally {
                        if (method.getName().equals("delete")) {
                            deleted.countDown();
                        }
                    }
                });
        return new MountedShares(mounts, calls, LIMIT);
    }

    private static void assertKind(Kind kind, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ShareException.class, e -> assertThat(e.kind()).isEqualTo(kind));
    }
}
