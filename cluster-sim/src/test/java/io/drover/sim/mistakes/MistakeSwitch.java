package io.drover.sim.mistakes;

import java.util.function.Supplier;

/** Says which mistake the planted code makes. Only one caller at a time can have a mistake made. */
public final class MistakeSwitch {
    private static final int NONE = -1;

    private static volatile int active = NONE;

    private MistakeSwitch() {}

    /** The planted code calls this. */
    public static boolean isOn(int number) {
        return active == number;
    }

    static synchronized <T> T with(int number, Supplier<T> work) {
        active = number;
        try {
            return work.get();
        } finally {
            active = NONE;
        }
    }

    static <T> T withNone(Supplier<T> work) {
        return with(NONE, work);
    }
}
