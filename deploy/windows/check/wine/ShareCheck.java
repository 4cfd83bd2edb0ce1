package io.drover.hyperv.files;

import com.sun.jna.CallbackReference;
import com.sun.jna.Function;
import com.sun.jna.platform.win32.Kernel32;
import com.sun.jna.platform.win32.WinBase;
import com.sun.jna.platform.win32.WinNT;
import io.drover.hyperv.files.ShareFiles.Tolerance;
import io.drover.hypervisor.Mounts;
import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Tests the Win32 file calls on a share of 12 MiB, whose folder "volume" is another volume. See win32.sh. */
public final class ShareCheck {
    private static final String SHARE = "\\\\fs\\vms\\";
    private static final ShareFiles FILES = new MountedShares(Mounts.NONE);
    private static int failures;

    private interface Operation {
        void run() throws IOException;
    }

    public static void main(String[] arguments) throws IOException {
        longPaths();
        sharingModes();
        renames();
        concurrentWrites();
        failedCopies();
        progressRoutine();
        System.exit(failures == 0 ? 0 : 1);
    }

    private static void longPaths() throws IOException {
        String folder = SHARE + "B\u00fcro \u4f1a\u8a08" + "\\a folder with a long name".repeat(12);
        FILES.write(folder + "\\a", "first");
        FILES.write(folder + "\\a", "second");
        FILES.copy(folder + "\\a", folder + "\\copy\\b");
        FILES.rename(folder + "\\copy\\b", folder + "\\moved\\c");
        FILES.delete(folder + "\\copy");
        FILES.delete(folder + "\\moved");
        expect("long paths: listing", List.of("a", "moved"), FILES.list(folder));
        expect("long paths: content", "second", text(folder + "\\moved\\c"));
        expect(
                "modification time",
                Files.getLastModifiedTime(Path.of(folder, "a")).toInstant(),
                FILES.stamp(folder + "\\a").modified());
        expect("missing file", "missing", outcome(() -> FILES.read(SHARE + "none")));
        expect("missing folder", "missing", outcome(() -> FILES.list(SHARE + "none")));
        expect("missing share", "UNREACHABLE", outcome(() -> FILES.read("\\\\fs\\lost\\a")));
        expect("write to a missing share", "UNREACHABLE", outcome(() -> FILES.write("\\\\fs\\lost\\vm\\a", "")));
        expect("read of a folder", "DENIED", outcome(() -> FILES.read(folder)));
    }

    private static void sharingModes() throws IOException {
        String file = SHARE + "held\\a";
        FILES.write(file, "held");
        WinNT.HANDLE writer = hold(file, WinNT.GENERIC_WRITE, 0);
        expect("exclusive: size", 4L, FILES.size(file));
        expect("exclusive: probe", "LOCKED", outcome(() -> FILES.probe(file, Tolerance.READERS)));
        expect("exclusive: read", "LOCKED", outcome(() -> FILES.read(file)));
        expect("exclusive: copy", "LOCKED", outcome(() -> FILES.copy(file, file + "2")));
        expect("exclusive: delete", "LOCKED", outcome(() -> FILES.delete(file)));
        Kernel32.INSTANCE.CloseHandle(writer);
        WinNT.HANDLE reader = hold(file, WinNT.GENERIC_READ, WinNT.FILE_SHARE_READ);
        expect("shared: probe for writers", "done", outcome(() -> FILES.probe(file, Tolerance.READERS)));
        expect("shared: probe for anybody", "LOCKED", outcome(() -> FILES.probe(file, Tolerance.NOBODY)));
        expect("shared: copy", "done", outcome(() -> FILES.copy(file, file + "2")));
        expect("shared: rename", "LOCKED", outcome(() -> FILES.rename(file, file + "3")));
        expect("shared: write", "LOCKED", outcome(() -> FILES.write(file, "new")));
        Kernel32.INSTANCE.CloseHandle(reader);
        expect("no temporary files", List.of("a", "a2"), FILES.list(SHARE + "held"));
    }

    private static void renames() throws IOException {
        FILES.write(SHARE + "a", "a");
        FILES.write(SHARE + "b", "b");
        expect("rename onto a file", "EXISTS", outcome(() -> FILES.rename(SHARE + "a", SHARE + "b")));
        expect("copy onto a file", "EXISTS", outcome(() -> FILES.copy(SHARE + "a", SHARE + "B")));
        expect("rename across volumes", "OTHER_VOLUME", outcome(() -> FILES.rename(SHARE + "a", SHARE + "volume\\a")));
        expect("both files are unchanged", "ab", text(SHARE + "a") + text(SHARE + "b"));
    }

    private static void concurrentWrites() {
        Operation writes = () -> {
            for (int i = 0; i < 30; i++) {
                FILES.write(SHARE + "notes\\a", "note");
            }
        };
        CompletableFuture<String> other = CompletableFuture.supplyAsync(() -> outcome(writes));
        expect("two writers of one file", "done done", outcome(writes) + " " + other.join());
    }

    private static void failedCopies() throws IOException {
        String file = SHARE + "full\\a";
        FILES.write(file, "small");
        Operation cancelled = () -> FILES.copy(file, file + "2", bytes -> {
            throw new IOException("cancelled");
        });
        expect("cancelled copy", "cancelled", outcome(cancelled));
        FILES.write(file, "x".repeat(8 << 20));
        expect("free MiB", 3L, FILES.freeSpace(SHARE + "full") >> 20);
        expect("copy to a full disk", "FULL", outcome(() -> FILES.copy(file, file + "2")));
        expect("write to a full disk", "FULL", outcome(() -> FILES.write(file + "2", "x".repeat(8 << 20))));
        expect("no partial files", List.of("a"), FILES.list(SHARE + "full"));
    }

    private static void progressRoutine() throws IOException {
        FILES.write(SHARE + "source", "content");
        List<Long> seen = new ArrayList<>();
        String outcome = outcome(() -> new Win32FileCalls()
                .copy(
                        SharePath.of(Mounts.NONE, SHARE + "source"),
                        SharePath.of(Mounts.NONE, SHARE + "target"),
                        bytes -> !seen.add(bytes)));
        if (seen.isEmpty()) {
            System.out.println("wine    reports no progress from CopyFileEx, so the routine is called directly");
        }
        expect("CopyFileEx with a routine that cancels", seen.isEmpty() ? "done" : "UNKNOWN", outcome);

        Win32FileCalls.CopyObserver observer = new Win32FileCalls.CopyObserver(bytes -> bytes < 6L << 30);
        Function routine = Function.getFunction(CallbackReference.getFunctionPointer(observer));
        WinNT.HANDLE target = hold(SHARE + "source", WinNT.GENERIC_WRITE, 0);
        List<Integer> answers = new ArrayList<>();
        for (long copied : List.of(5L << 30, 6L << 30)) {
            answers.add(routine.invokeInt(new Object[] {8L << 30, copied, 0L, 0L, 1, 0, null, target, null}));
        }
        Reference.reachabilityFence(observer);
        Kernel32.INSTANCE.CloseHandle(target);
        expect("the routine continues, then cancels", List.of(0, 1), answers);
    }

    private static WinNT.HANDLE hold(String file, int access, int sharing) throws IOException {
        WinNT.HANDLE handle = Kernel32.INSTANCE.CreateFile(file, access, sharing, null, WinNT.OPEN_EXISTING, 0, null);
        if (WinBase.INVALID_HANDLE_VALUE.equals(handle)) {
            throw new IOException("cannot open " + file);
        }
        return handle;
    }

    private static String text(String file) throws IOException {
        return new String(FILES.read(file), StandardCharsets.UTF_8);
    }

    private static String outcome(Operation operation) {
        try {
            operation.run();
            return "done";
        } catch (NoSuchFileException e) {
            return "missing";
        } catch (ShareException e) {
            System.out.println("        " + e.getReason());
            return e.kind().name();
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    private static void expect(String what, Object expected, Object actual) {
        if (expected.equals(actual)) {
            System.out.println("ok      " + what);
        } else {
            System.out.println("FAILED  " + what + ": " + actual + " (expected: " + expected + ")");
            failures++;
        }
    }
}
