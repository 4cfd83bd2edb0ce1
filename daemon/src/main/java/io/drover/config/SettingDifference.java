package io.drover.config;

/**
 * A host setting that differs from the desired value.
 *
 * @param setting its name in the configuration, or {@code network SUBNET}
 * @param is the current value
 * @param wanted the desired value
 */
public record SettingDifference(String setting, String is, String wanted) {
    public String text() {
        return setting + " is " + is + ", wanted: " + wanted;
    }
}
