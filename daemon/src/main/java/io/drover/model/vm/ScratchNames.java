package io.drover.model.vm;

/** The names of what a test failover makes. Its tag is twelve random hexadecimal digits. */
public final class ScratchNames {
    /** The number of the VM that a rolling update starts. A test failover counts from 0. */
    public static final int OF_UPDATE = 999;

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

    /** Returns whether a name is that of any test failover's VM. */
    public static boolean isVm(String name) {
        return name.matches(PREFIX + TAG + "-\\d+");
    }

    /** The cluster is not told of such a VM, which would keep its host from counting as empty. */
    public static boolean isOfUpdate(String name) {
        return name.endsWith("-" + OF_UPDATE) && isVm(name);
    }

    public static boolean isVmOf(String tag, String name) {
        return isVm(name) && name.startsWith(folder(tag));
    }
}
