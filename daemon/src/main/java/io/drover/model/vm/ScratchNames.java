package io.drover.model.vm;

/** The names of what a rehearsal makes. Its tag is twelve random hexadecimal digits. */
public final class ScratchNames {
    private static final String PREFIX = "drover-rehearsal-";
    private static final String TAG = "[0-9a-f]{12}";

    private ScratchNames() {}

    public static boolean isTag(String text) {
        return text.matches(TAG);
    }

    public static String folder(String tag) {
        return PREFIX + tag;
    }

    public static String vm(String tag, int number) {
        return folder(tag) + "-" + number;
    }

    /** Returns whether a name is that of any rehearsal's VM. */
    public static boolean isVm(String name) {
        return name.matches(PREFIX + TAG + "-\\d+");
    }

    public static boolean isVmOf(String tag, String name) {
        return isVm(name) && name.startsWith(folder(tag));
    }
}
