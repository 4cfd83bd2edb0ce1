package io.drover.runtime.watchdog;

import io.drover.disk.NodeDisk;
import io.drover.hypervisor.Restraint;
import io.drover.node.lease.LeaseKeeper;
import io.drover.node.lease.LocalVoter;
import io.drover.node.lease.VoterAccess;
import io.drover.node.watchdog.Watchdog;
import io.drover.runtime.process.EventLoop;
import io.drover.transport.lease.LeaseClient;
import io.drover.transport.lease.LeaseServer;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Preloads classes. Java reads each class from its jar on first use, which fails once another build has overwritten the
 * jar, and the guarding code is first used just when it has to act.
 *
 * <p>Dependencies are read from the class files, so there is no list to maintain.
 */
public final class CodeInMemory {
    private static final Logger LOG = LoggerFactory.getLogger(CodeInMemory.class);

    /** Matches class names in field and method descriptors. */
    private static final Pattern TYPE = Pattern.compile("L([\\w/$]+)[;<]");

    /** Classes stay loaded, so agents that share a JVM need to follow them only once. */
    private static final Set<List<Class<?>>> FOLLOWED = new HashSet<>();

    private final Predicate<String> isWanted;
    private final Set<String> seen = new HashSet<>();
    private final Deque<Class<?>> unread = new ArrayDeque<>();

    private CodeInMemory(Predicate<String> isWanted) {
        this.isWanted = isWanted;
    }

    /**
     * Loads everything a watchdog process needs to stop guests, including libraries, and Drover's own classes for renewing the
     * lease. gRPC, TLS and Windows' bindings are too large to load whole, so the watchdog process uses them once at its start.
     */
    static void ofWatchdog(Restraint restraint) {
        load(
                List.of(
                        WatchdogProcess.class,
                        Watchdog.class,
                        ThreadedRestraint.class,
                        restraint.getClass(),
                        LOG.getClass()),
                name -> !name.startsWith("io.drover.tls.")
                        && !name.startsWith("com.sun.jna.")
                        && !name.equals(LocalAgentHost.class.getName())
                        && !name.equals(CodeInMemory.class.getName()));
        load(List.of(LocalAgentHost.class), name -> name.startsWith("io.drover."));
    }

    /**
     * Loads Drover's own classes for renewing and granting leases. The agent's libraries are too large to preload, and
     * package upgrades leave the old files readable to processes that have them open.
     */
    public static void ofLease() {
        load(
                List.of(
                        LeaseKeeper.class,
                        LocalVoter.class,
                        VoterAccess.class,
                        LeaseClient.class,
                        LeaseServer.class,
                        NodeDisk.class,
                        EventLoop.class),
                name -> name.startsWith("io.drover."));
    }

    /**
     * Loads the given classes and their transitive references. JDK classes are not followed, because their files are
     * not replaced while Java runs. Unloadable classes are skipped, because libraries refer to optional dependencies.
     *
     * @param isWanted filters by full name; rejected classes are neither loaded nor followed
     */
    private static synchronized void load(List<Class<?>> first, Predicate<String> isWanted) {
        if (!FOLLOWED.add(first)) {
            return;
        }
        CodeInMemory code = new CodeInMemory(isWanted);
        first.forEach(each -> code.load(each.getName(), each.getClassLoader()));
        for (Class<?> next = code.unread.poll(); next != null; next = code.unread.poll()) {
            code.follow(next);
        }
        LOG.debug("{} classes are in memory for {}", code.seen.size(), first);
    }

    private void load(String name, ClassLoader loader) {
        if (!seen.add(name) || !isWanted.test(name)) {
            return;
        }
        try {
            Class<?> found = Class.forName(name, false, loader);
            if (loader.equals(found.getClassLoader())) {
                unread.add(found);
            }
        } catch (ClassNotFoundException | LinkageError e) {
            // The class or one of its dependencies is missing.
        }
    }

    private void follow(Class<?> next) {
        ClassLoader loader = next.getClassLoader();
        try (InputStream file = loader.getResourceAsStream(next.getName().replace('.', '/') + ".class")) {
            if (file != null) {
                names(file.readAllBytes()).forEach(name -> load(name.replace('/', '.'), loader));
            }
        } catch (IOException e) {
            // The class itself is loaded, and its references may be found through others.
        }
    }

    /** Returns the class and type names in a class file's constant pool (JVM Specification, 4.4). */
    private static Set<String> names(byte[] file) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(file));
        in.skipNBytes(8);
        int count = in.readUnsignedShort();
        String[] texts = new String[count];
        int[] classes = new int[count];
        for (int at = 1; at < count; at++) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case 1 -> texts[at] = in.readUTF();
                case 7 -> classes[at] = in.readUnsignedShort();
                case 8, 16, 19, 20 -> in.skipNBytes(2);
                case 15 -> in.skipNBytes(3);
                case 3, 4, 9, 10, 11, 12, 17, 18 -> in.skipNBytes(4);
                case 5, 6 -> {
                    in.skipNBytes(8);
                    at++; // These take two slots.
                }
                default -> throw new IOException("unknown constant " + tag);
            }
        }
        Set<String> names = new HashSet<>();
        for (int at = 1; at < count; at++) {
            boolean isArray = classes[at] > 0 && texts[classes[at]].startsWith("[");
            if (classes[at] > 0 && !isArray) {
                names.add(texts[classes[at]]);
            } else if (texts[at] != null) {
                Matcher types = TYPE.matcher(texts[at]);
                while (types.find()) {
                    names.add(types.group(1));
                }
            }
        }
        return names;
    }
}
