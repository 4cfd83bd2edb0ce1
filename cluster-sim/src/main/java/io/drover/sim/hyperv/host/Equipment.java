package io.drover.sim.hyperv.host;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** What a host has beyond its {@link HostShape}, and an administrator may change. Thread-safe. */
public final class Equipment {
    /** A release of Windows Server, with the configuration versions that it runs. */
    public enum Release {
        SERVER_2016(14393, 5, 8),
        SERVER_2019(17763, 5, 9),
        SERVER_2022(20348, 8, 10),
        SERVER_2025(26100, 8, 12),
        AZURE_LOCAL(25398, 8, 11);

        private final int build;
        private final int oldest;
        private final int newest;

        Release(int build, int oldest, int newest) {
            this.build = build;
            this.oldest = oldest;
            this.newest = newest;
        }

        String build() {
            return Integer.toString(build);
        }

        String caption() {
            return this == AZURE_LOCAL
                    ? "Microsoft Azure Stack HCI"
                    : "Microsoft Windows Server " + name().substring("SERVER_".length()) + " Datacenter";
        }

        /** Returns the OperatingSystemSKU of Azure Local, or of Windows Server Datacenter. */
        long sku() {
            return this == AZURE_LOCAL ? 406 : 8;
        }

        /** Returns whether a drain puts the node's disks into storage maintenance mode. */
        boolean drainsStorage() {
            return build >= SERVER_2022.build;
        }

        boolean runs(String version) {
            double number = Double.parseDouble(version);
            return number >= oldest && number <= newest;
        }
    }

    private final Set<String> keys = ConcurrentHashMap.newKeySet();
    private final Set<String> switchesWithoutLink = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> usedPercents = new ConcurrentHashMap<>();
    private final Servicing servicing = new Servicing();
    private volatile Release release = Release.SERVER_2022;
    private volatile String processorMaker = "GenuineIntel";
    private volatile boolean hasGpu;
    private volatile boolean hasFibreChannel;

    /** A guardian is named after the host that made it, and every host has made one. */
    Equipment(String host) {
        keys.add(host);
    }

    public void install(Release wanted) {
        release = wanted;
    }

    public Servicing servicing() {
        return servicing;
    }

    public void setProcessorMaker(String maker) {
        processorMaker = maker;
    }

    public void setGpu(boolean isThere) {
        hasGpu = isThere;
    }

    public void setFibreChannel(boolean isThere) {
        hasFibreChannel = isThere;
    }

    /** Copies the certificates of another host's guardians here, with their private keys. */
    public void copyKeysOf(EmulatedHost other) {
        keys.addAll(other.equipment().keys);
    }

    /** Connects the network adapter of a switch, or pulls its cable. */
    public void setLink(String switchName, boolean isUp) {
        if (isUp) {
            switchesWithoutLink.remove(switchName);
        } else {
            switchesWithoutLink.add(switchName);
        }
    }

    /** Sets how full a local volume such as {@code D:} says it is. Files are written all the same. */
    public void setUsedPercent(String drive, long percent) {
        if (!drive.matches("[A-Za-z]:") || percent < 0 || percent > 100) {
            throw new IllegalArgumentException(drive + " " + percent + " (expected: a drive such as D:, and 0 to 100)");
        }
        usedPercents.put(drive.toUpperCase(Locale.ROOT), percent);
    }

    boolean hasLink(String switchName) {
        return !switchesWithoutLink.contains(switchName);
    }

    /** Returns the drives whose use has been set. */
    Map<String, Long> usedPercents() {
        return new TreeMap<>(usedPercents);
    }

    Release release() {
        return release;
    }

    String processorMaker() {
        return processorMaker;
    }

    boolean hasGpu() {
        return hasGpu;
    }

    boolean hasFibreChannel() {
        return hasFibreChannel;
    }

    /** Returns the guardians whose private keys the host has. */
    Set<String> keys() {
        return new TreeSet<>(keys);
    }
}
