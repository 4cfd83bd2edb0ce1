package io.drover.runtime;

import io.drover.disk.NodeDisk;
import io.drover.hypervisor.Restraint;
import io.drover.node.guard.Guard;
import io.drover.node.lease.LeaseKeeper;
import io.drover.node.lease.LocalVoter;
import io.drover.node.lease.VoterAccess;
import io.drover.transport.lease.LeaseClient;
import io.drover.transport.lease.LeaseServer;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Collection;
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
 * Has classes in memory before they are needed. Java reads each from its jar when it is first used, which fails once that jar
 * has been overwritten by another build: and what guards is first used when it has to act.
 *
 * <p>What is loaded is found in the classes themselves, so that no list has to be kept up.
 */
final class CodeInMemory {
    private static final Logger LOG = LoggerFactory.getLogger(CodeInMemory.class);

    /** Names of classes in the types of fields and methods. */
    private static final Pattern TYPE = Pattern.compile("L([\\w/$]+)[;<]");

    private final Predicate<String> isWanted;
    private final Set<String> seen = new HashSet<>();
    private final Deque<Class<?>> unread = new ArrayDeque<>();

    private CodeInMemory(Predicate<String> isWanted) {
        this.isWanted = isWanted;
    }

    /** Loads all that a guard needs, its libraries too. */
    static void ofGuard(Restraint restraint) {
        load(
                List.of(GuardProcess.class, Guard.class, HostGrip.class, restraint.getClass(), LOG.getClass()),
                name -> true);
    }

    /**
     * Loads all of Drover's own that renews a lease, and promises others theirs. The libraries of an agent are too large for
     * that; packages leave their old files to whoever has them open.
     */
    static void ofLease() {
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
     * Loads whatever some classes name, and whatever that names. Java's own classes are left to Java, whose files are not
     * replaced while it runs. What cannot be loaded is left out: libraries name classes of others that need not be there.
     *
     * @param isWanted by their full names; others are not loaded, nor what only they name
     */
    private static void load(Collection<Class<?>> first, Predicate<String> isWanted) {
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
            // Not there, or in need of what is not.
        }
    }

    private void follow(Class<?> next) {
        ClassLoader loader = next.getClassLoader();
        try (InputStream file = loader.getResourceAsStream(next.getName().replace('.', '/') + ".class")) {
            if (file != null) {
                names(file.readAllBytes()).forEach(name -> load(name.replace('/', '.'), loader));
            }
        } catch (IOException e) {
            // It is in memory itself; what it names may be found by others.
        }
    }

    /** What stands in the table of constants of a class file (Java Virtual Machine Specification, 4.4) as a class or a type. */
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
                    at++; // These take two places.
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
