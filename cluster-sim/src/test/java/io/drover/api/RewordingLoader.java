package io.drover.api;

import io.drover.model.problem.LegacyMessages;
import io.drover.model.windows.PartLabels;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.regex.Pattern;

/**
 * Loads Drover anew with every sentence and part of a sentence replaced by another. Each class gets a wording of its
 * own, so a class that looks for the words of another no longer finds them.
 */
final class RewordingLoader extends ClassLoader {
    /** Text with words and a space. Formats, time patterns and regular expressions would no longer work. */
    private static final Pattern PROSE = Pattern.compile("(?!.*HH:mm)(?=.* )(?=.*[a-z]{2})[^%\\\\\\[]*");

    private static final int UTF8 = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;

    /** The bytes that follow each tag in a class file's constant pool. */
    private static final int[] SIZES = {0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2};

    RewordingLoader() {
        super(RewordingLoader.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("io.drover.") || name.startsWith("io.drover.proto.")) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        boolean isKept = name.startsWith("io.drover.sim.")
                || name.startsWith(LegacyMessages.class.getName())
                || name.equals(PartLabels.class.getName())
                || name.startsWith(Onlooker.class.getName());
        try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = isKept
                    ? in.readAllBytes()
                    : reworded(new DataInputStream(in), 1 + Math.floorMod(name.hashCode(), 25));
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** No name in a class file has a space, so whatever looks like prose in its constant pool is a string. */
    private static byte[] reworded(DataInputStream in, int shift) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        // The magic number and the version come first.
        out.writeLong(in.readLong());
        int count = in.readUnsignedShort();
        out.writeShort(count);
        int index = 1;
        while (index < count) {
            int tag = in.readUnsignedByte();
            out.writeByte(tag);
            if (tag == UTF8) {
                String text = in.readUTF();
                out.writeUTF(PROSE.matcher(text).matches() ? shifted(text, shift) : text);
            } else {
                out.write(in.readNBytes(SIZES[tag]));
            }
            index += tag == LONG || tag == DOUBLE ? 2 : 1;
        }
        in.transferTo(out);
        return bytes.toByteArray();
    }

    private static String shifted(String text, int shift) {
        StringBuilder other = new StringBuilder();
        text.chars()
                .map(each -> each < 'a' || each > 'z' ? each : 'a' + (each - 'a' + shift) % 26)
                .forEach(other::appendCodePoint);
        return other.toString();
    }
}
