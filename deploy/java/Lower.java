package deploy.java;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Rewrites Drover's jars in a copy of the package so that an older Java runs them, and prints each change.
 *
 * <p>Usage: {@code java deploy/java/Lower.java RELEASE NAME FOLDER}. Any other call that this Java lacks fails when it is reached.
 */
public final class Lower {
    private static final int MAJOR_VERSION_OFFSET = 6;

    private final int release;
    private final String name;

    private Lower(int release, String name) {
        this.release = release;
        this.name = name;
    }

    static void main(String[] args) throws IOException {
        Lower lower = new Lower(Integer.parseInt(args[0]), args[1]);
        try (Stream<Path> files = Files.walk(Path.of(args[2]))) {
            for (Path file : files.sorted().toList()) {
                if (file.getFileName().toString().matches("drover-.*\\.jar")) {
                    lower.rewrite(file);
                }
            }
        }
    }

    private void rewrite(Path jar) throws IOException {
        Path copy = Path.of(jar + ".new");
        try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()});
                var source = new ZipFile(jar.toFile());
                var target = new ZipOutputStream(Files.newOutputStream(copy))) {
            ClassFile classes = ClassFile.of(
                    ClassFile.ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofResourceParsing(loader)));
            for (ZipEntry entry : Collections.list(source.entries())) {
                byte[] content = source.getInputStream(entry).readAllBytes();
                target.putNextEntry(new ZipEntry(entry.getName()));
                target.write(entry.getName().endsWith(".class") ? lowered(patched(classes, content)) : content);
            }
        }
        Files.move(copy, jar, StandardCopyOption.REPLACE_EXISTING);
        IO.println("lowered %s: the classes of %s are marked as Java %d".formatted(name, jar.getFileName(), release));
    }

    private byte[] lowered(byte[] content) {
        int major = ClassFile.JAVA_24_VERSION + release - 24;
        return ByteBuffer.wrap(content)
                .putShort(MAJOR_VERSION_OFFSET, (short) major)
                .array();
    }

    private byte[] patched(ClassFile classes, byte[] content) {
        ClassModel model = classes.parse(content);
        if (model.methods().stream().noneMatch(Lower::needsPatch)) {
            return content;
        }
        IO.println("patched %s: %s calls Reader.transferTo instead of readAllAsString"
                .formatted(name, model.thisClass().asSymbol().displayName()));
        return classes.transformClass(model, ClassTransform.transformingMethodBodies(Lower::needsPatch, Lower::patch));
    }

    private static boolean needsPatch(MethodModel method) {
        return method.code().stream().flatMap(code -> code.elementStream()).anyMatch(Lower::readsAllAsString);
    }

    private static boolean readsAllAsString(CodeElement element) {
        return element instanceof InvokeInstruction call && call.name().equalsString("readAllAsString");
    }

    /** Has the reader on the stack write into a new StringWriter, and leaves that text in its place. */
    private static void patch(CodeBuilder code, CodeElement element) {
        if (!readsAllAsString(element)) {
            code.with(element);
            return;
        }
        ClassDesc text = ClassDesc.of("java.io.StringWriter");
        MethodTypeDesc transfer = MethodTypeDesc.of(CD_long, ClassDesc.of("java.io.Writer"));
        code.new_(text).dup().invokespecial(text, INIT_NAME, MTD_void).dup_x1();
        code.invokevirtual(ClassDesc.of("java.io.Reader"), "transferTo", transfer)
                .pop2();
        code.invokevirtual(CD_Object, "toString", MethodTypeDesc.of(CD_String));
    }
}
