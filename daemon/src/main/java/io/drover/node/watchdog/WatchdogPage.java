package io.drover.node.watchdog;

import io.drover.engine.watchdog.Deadlines;
import io.drover.engine.watchdog.LateReturn;
import io.drover.model.VmId;
import io.drover.node.port.Loop;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Shared memory between agent and watchdog process. Neither ever waits for the other, and a process that is killed or suspended
 * leaves its last values behind. The contents are useless after a reboot. Thread-safe, but only one thread of one
 * process may write deadlines.
 *
 * <p>The deadlines are protected by a checksum and a counter that is odd during a write. Readers then use a copy of the
 * previous deadlines, because an agent may hang or end in the middle of a write. Every other word is independent.
 */
public final class WatchdogPage {
    public static final int BYTES = 4096;

    private static final VarHandle WORD = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private static final long MAGIC = 0x64726f7665724731L;
    private static final int READ_TRIES = 64;

    private static final int AT_MAGIC = 0;
    private static final int AT_BOOT = 8;
    private static final int AT_COUNT = 16;
    private static final int AT_INCARNATION = 24;
    private static final int AT_HOLD = 32;
    private static final int AT_KILL = 40;
    private static final int AT_CLEAR = 48;
    private static final int AT_CHECKSUM = 56;
    private static final int AT_HELD = 64;
    private static final int AT_STOPPED = 72;
    private static final int AT_BEAT = 80;
    private static final int AT_KILL_TIME = 88;
    private static final int AT_FRESH = 96;

    // Releases up to 0.6.0 keep measurements in the two words at 104.
    private static final int AT_VERSION = 120;
    private static final int AT_ZERO = 128;
    private static final int AT_STILL = 136;
    private static final int AT_LIST = 144;

    private static final int AT_PAUSED = 152;
    private static final int AT_ERA = 160;
    private static final int AT_CHECKED = 168;
    private static final int AT_RETURNED = 176;
    private static final int AT_SLEPT = 184;

    /** From here to the saves, the words belong to {@link StandInPage}. */
    static final int AT_STAND_IN = 192;

    /** From here to the held guests, each word is zero, or has a guest's hash and the second of a call to save it. */
    private static final int AT_SAVES = 256;

    private static final int SAVES = 32;

    /**
     * From here to the succession, each word is zero or names a guest that was paused or saved for the lease, or
     * belongs to {@link TurnOffNotes}.
     */
    static final int AT_HELD_GUESTS = 512;

    /** The distance from the deadlines and their checksum to their copy, which ends the page. */
    private static final int TO_COPY = BYTES - Long.BYTES - AT_CHECKSUM;

    private static final int AT_COPY = AT_INCARNATION + TO_COPY;

    /** The first and the last incarnation of the latest unbroken {@link #noteSuccession succession}. */
    static final int AT_SUCCESSION = AT_COPY - Long.BYTES;

    private final ByteBuffer page;

    /** Creates an empty page in private memory. */
    public WatchdogPage() {
        this(ByteBuffer.allocateDirect(BYTES));
    }

    /** Wraps memory that may already hold data. It must be direct, because Java has no atomic access to any other. */
    public WatchdogPage(ByteBuffer page) {
        this.page = page;
    }

    /** Returns the ID of the boot the page was initialized for, or 0 if it never was. */
    public long boot() {
        return get(AT_MAGIC) == MAGIC ? get(AT_BOOT) : 0;
    }

    /** Clears the page and initializes it for a boot. */
    public void begin(long boot) {
        set(AT_MAGIC, 0);
        for (int at = AT_BOOT; at < BYTES; at += Long.BYTES) {
            set(at, 0);
        }
        set(AT_BOOT, boot);
        set(AT_MAGIC, MAGIC);
    }

    /** Publishes the self-fencing deadlines unconditionally. An agent must use {@link #writeIf}, because it may hang. */
    public void write(Deadlines deadlines) {
        writeIf(deadlines, () -> true);
    }

    /**
     * Publishes the deadlines, unless they have become outdated. Called by the agent.
     *
     * @param isCurrent asked at the last moment
     * @return false if the previous deadlines still apply
     */
    public boolean writeIf(Deadlines deadlines, BooleanSupplier isCurrent) {
        long count = get(AT_COUNT) | 1;
        // After an unfinished write, the counter is already odd, and only the copy is valid.
        if (get(AT_COUNT) != count) {
            for (int at = AT_INCARNATION; at <= AT_CHECKSUM; at += Long.BYTES) {
                set(at + TO_COPY, get(at));
            }
            set(AT_COUNT, count);
        }
        set(AT_INCARNATION, deadlines.incarnation());
        set(AT_HOLD, deadlines.holdAt());
        set(AT_KILL, deadlines.killAt());
        set(AT_CLEAR, deadlines.clearAt());
        set(AT_CHECKSUM, checksum(deadlines, count + 1));
        if (!isCurrent.getAsBoolean()) {
            return false;
        }
        set(AT_COUNT, count + 1);
        return true;
    }

    /**
     * Reads the latest deadlines, as postponed by the watchdog process's own renewals.
     *
     * @return empty if none were written yet or they are not whole; the deadlines read earlier then still apply
     */
    public Optional<Deadlines> read() {
        for (int tries = 0; tries < READ_TRIES; tries++) {
            long count = get(AT_COUNT);
            long write = lastFinished(count);
            int offset = write == count ? 0 : TO_COPY;
            Deadlines found = new Deadlines(
                    get(AT_INCARNATION + offset), get(AT_HOLD + offset), get(AT_KILL + offset), get(AT_CLEAR + offset));
            long checksum = get(AT_CHECKSUM + offset);
            Deadlines extended = standIn().applyTo(found, write);
            if (write == 0) {
                return Optional.empty();
            }
            boolean isWhole = get(AT_COUNT) == count && checksum == checksum(found, write);
            if (isWhole) {
                return Optional.of(extended);
            }
        }
        return Optional.empty();
    }

    /** Returns a number that changes whenever the agent finishes a write of deadlines; 0 before the first. */
    public long writes() {
        return lastFinished(get(AT_COUNT));
    }

    private static long lastFinished(long count) {
        return count & ~1L;
    }

    /**
     * Records that an incarnation's deadlines were published before those of the previous one had passed. Called by the
     * agent, for a watchdog process that was stalled and did not see that itself.
     */
    public void noteSuccession(long previous, long next) {
        long noted = get(AT_SUCCESSION);
        // The watchdog process may stall through several restarts of the agent.
        long first = noted != 0 && lastOf(noted) == previous ? firstOf(noted) : previous;
        set(AT_SUCCESSION, first << Integer.SIZE ^ next);
    }

    /** Returns whether the lease is known to have passed from one incarnation to the other without a gap. */
    public boolean isSuccession(long previous, long next) {
        long noted = get(AT_SUCCESSION);
        return lastOf(noted) == next && (previous == firstOf(noted) || (firstOf(noted) < previous && previous < next));
    }

    private static long firstOf(long succession) {
        return succession >>> Integer.SIZE;
    }

    private static long lastOf(long succession) {
        return Integer.toUnsignedLong((int) succession);
    }

    public StandInPage standIn() {
        return new StandInPage(this);
    }

    public TurnOffNotes turnOffs() {
        return new TurnOffNotes(this);
    }

    private static long checksum(Deadlines deadlines, long count) {
        long sum = count;
        for (long word :
                new long[] {deadlines.incarnation(), deadlines.holdAt(), deadlines.killAt(), deadlines.clearAt()}) {
            sum = Long.rotateLeft(sum * 0x9E3779B97F4A7C15L + word, 31);
        }
        return sum;
    }

    /**
     * Records that the caller is about to act on these deadlines. Called by agent and watchdog process.
     *
     * @return whether guests are only paused for now; see {@link LateReturn}
     */
    public boolean checkLateReturn(Deadlines lease, Loop clocks) {
        // Read first, so that a sleep between the two readings is not taken for one within the lease.
        long slept = clocks.sleptNanos();
        long now = clocks.nanos();
        LateReturn before = new LateReturn(get(AT_CHECKED), get(AT_RETURNED), get(AT_SLEPT));
        LateReturn after = before.checked(lease, killTime(), slept, now);
        // In the reverse order of reading: a process that sees the other's check also sees what it found.
        WORD.compareAndSet(page, AT_SLEPT, before.slept(), after.slept());
        WORD.compareAndSet(page, AT_RETURNED, before.returnedAt(), after.returnedAt());
        WORD.compareAndSet(page, AT_CHECKED, before.checkedAt(), after.checkedAt());
        return after.isInGrace(lease, slept, now);
    }

    /** Returns whether paused guests were paused because of the lease rather than by an operator. */
    public boolean isHeld() {
        return get(AT_HELD) != 0;
    }

    /** The process that pauses guests sets the mark first. The agent clears it once none is paused for the lease. */
    public void setHeld(boolean held) {
        set(AT_HELD, held ? 1 : 0);
    }

    /** Records that the watchdog process has paused a running guest. The next one replaces it. */
    public void setPaused(VmId vm) {
        set(AT_PAUSED, mark(vm.value()));
    }

    /**
     * Returns a test for the guest that the watchdog process paused last, and for the others that are noted as held: it pauses them
     * all at once. Empty if it has paused none since the last call.
     */
    public Optional<Predicate<VmId>> takePaused() {
        long paused = (long) WORD.getAndSet(page, AT_PAUSED, 0L);
        return paused == 0 ? Optional.empty() : Optional.of(vm -> mark(vm.value()) == paused || isNotedHeld(vm));
    }

    private boolean isNotedHeld(VmId vm) {
        long mark = mark(vm.value());
        for (int at = AT_HELD_GUESTS; at < AT_SUCCESSION; at += Long.BYTES) {
            if (get(at) == mark) {
                return true;
            }
        }
        return false;
    }

    /**
     * Records that a guest was paused or saved for the lease, for an agent that has not seen it happen. There is room for
     * 442 guests; further ones are not recorded.
     */
    public void noteHeld(VmId vm) {
        long mark = mark(vm.value());
        int at = AT_HELD_GUESTS;
        while (at < AT_SUCCESSION && get(at) != mark && !replace(at, 0, mark)) {
            at += Long.BYTES;
        }
    }

    /** Forgets all guests but these, and returns those of them that were paused or saved for the lease. */
    public List<VmId> keepHeld(List<VmId> guests) {
        List<VmId> held = new ArrayList<>();
        for (int at = AT_HELD_GUESTS; at < AT_SUCCESSION; at += Long.BYTES) {
            long word = get(at);
            if (word >>> Integer.SIZE == 1) {
                Optional<VmId> guest =
                        guests.stream().filter(vm -> mark(vm.value()) == word).findFirst();
                if (guest.isPresent()) {
                    held.add(guest.get());
                } else {
                    set(at, 0);
                }
            }
        }
        return held;
    }

    /**
     * Records that the agent asks for a guest to be saved, for a later agent that sees the call take effect. It may
     * replace the note of another guest.
     *
     * @param now monotonic nanoseconds
     */
    public void noteSave(VmId vm, long now) {
        set(saveSlot(vm), (long) vm.value().hashCode() << Integer.SIZE | Integer.toUnsignedLong(second(now)));
    }

    /** Returns how long ago an agent last asked for a guest to be saved, in whole seconds; empty if that is not noted. */
    public Optional<Duration> sinceSave(VmId vm, long now) {
        long word = get(saveSlot(vm));
        return word != 0 && (int) (word >> Integer.SIZE) == vm.value().hashCode()
                ? Optional.of(Duration.ofSeconds(second(now) - (int) word))
                : Optional.empty();
    }

    private static int saveSlot(VmId vm) {
        return AT_SAVES + Math.floorMod(vm.value().hashCode(), SAVES) * Long.BYTES;
    }

    private static int second(long nanos) {
        return (int) Duration.ofNanos(nanos).toSeconds();
    }

    /** Returns the era of the voters that an agent last learned of in this boot, or 0 if none did. */
    public long votersEra() {
        return get(AT_ERA);
    }

    /** Records the voters' era for the next agent. Unlike a write to disk, this cannot fail or be late. */
    public void setVotersEra(long era) {
        set(AT_ERA, era);
    }

    /** Returns whether the agent stopped on request and has not restarted. */
    public boolean isStopped() {
        return get(AT_STOPPED) != 0;
    }

    /** Records that the agent is stopping or has started. */
    public void setStopped(boolean stopped) {
        set(AT_STOPPED, stopped ? 1 : 0);
    }

    /** Returns the monotonic time of the watchdog process's last poll, or 0 if it never polled. */
    public long beat() {
        return get(AT_BEAT);
    }

    /** Records a poll by a watchdog process of this version. */
    public void setBeat(long now, String version) {
        set(AT_VERSION, mark(version));
        set(AT_BEAT, now);
    }

    /** Returns the monotonic time at which the watchdog process last found that no guest runs, or 0 if it never did. */
    public long stillAt() {
        return get(AT_STILL);
    }

    /** Records that the watchdog process has just found that no guest runs. */
    public void setStillAt(long now) {
        set(AT_STILL, now);
    }

    /** Returns a number that changes with the list of protected guests. */
    public long listVersion() {
        return get(AT_LIST);
    }

    /** Has the watchdog process read the list while it still can. Called by the agent after each change. */
    public void listChanged() {
        set(AT_LIST, listVersion() + 1);
    }

    /** Returns whether the last watchdog process to poll has this version. */
    public boolean isWatchdogOf(String version) {
        return get(AT_VERSION) == mark(version);
    }

    /** Discards the watchdog process's heartbeat and version. Called by the agent. */
    public void forgetWatchdog() {
        set(AT_BEAT, 0);
        set(AT_VERSION, 0);
    }

    private static long mark(String text) {
        return 1L << Integer.SIZE | Integer.toUnsignedLong(text.hashCode());
    }

    /** Returns the last observed wall-clock time of the monotonic clock's zero, in Unix seconds, or 0 if unset. */
    public long zeroAt() {
        return get(AT_ZERO);
    }

    /** Records when the monotonic clock was zero. Any user of the page may call this. */
    public void setZeroAt(long seconds) {
        set(AT_ZERO, seconds);
    }

    /** Returns how long a forced kill takes according to the cluster settings. Zero until {@link #setTerms}. */
    public Duration killTime() {
        return Duration.ofNanos(get(AT_KILL_TIME));
    }

    /**
     * Returns the minimum time left to {@link Deadlines#killAt} while renewals succeed. Zero until {@link #setTerms}.
     */
    public Duration fresh() {
        return Duration.ofNanos(get(AT_FRESH));
    }

    /** Publishes these durations from the cluster settings. */
    public void setTerms(Duration killTime, Duration fresh) {
        set(AT_KILL_TIME, killTime.toNanos());
        set(AT_FRESH, fresh.toNanos());
    }

    long get(int at) {
        return (long) WORD.getVolatile(page, at);
    }

    boolean replace(int at, long expected, long value) {
        return WORD.compareAndSet(page, at, expected, value);
    }

    void set(int at, long value) {
        WORD.setVolatile(page, at, value);
    }
}
