package deploy.java;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Creates the Windows zip, and the parts that the Linux packages share with it. It needs only a JDK, so that it also
 * runs on Windows. The Maven profile windows-zip, deploy/package and deploy/windows/package run it from source.
 */
public final class Packager {
    private static final String USAGE = """
            usage, in the root of a built checkout: java deploy/java/Packager.java COMMAND
              documents FOLDER               writes the manual and the licenses of the libraries
              modules                        prints the Java modules that a runtime needs
              windows-modules                prints those of a runtime for Windows
              windows-runtime JDK            links daemon/target/windows-runtime from a Windows JDK
              windows-zip FOLDER [RUNTIME]   writes the zip, and prints its path""";

    private static final Path BUILD = Path.of(System.getProperty("drover.build", "."), "daemon/target");
    private static final Path JAR = BUILD.resolve("drover-daemon.jar");
    private static final Path WINDOWS_RUNTIME = BUILD.resolve("windows-runtime");

    // daemon/pom.xml fetches this version.
    private static final Path PROCRUN = Path.of("daemon/target/commons-daemon-1.5.1-bin-windows.zip");
    private static final String PROCRUN_SHA256 = "2fd4ab7dc417fa0479a48de8e243e46e8e476356f6fdc2349e850f224fcb0146";

    /** The license texts that jars omit, by a pattern for the start of the jar's name. */
    private static final Map<String, List<String>> OMITTED_LICENSES = Map.of(
            "drover|grpc|gson|jna|metrics|netty|perfmark|picocli|prometheus|proto-google|snakeyaml", List.of("LICENSE"),
            "grpc-netty|netty", List.of("deploy/licenses/netty.txt", "deploy/licenses/netty-parts.txt"),
            "asn-one|smbj", List.of("LICENSE"),
            "drover", List.of("deploy/licenses/unicode-cldr.txt"),
            "dcerpc", List.of("deploy/licenses/dcerpc.txt"),
            "mbassador", List.of("deploy/licenses/mbassador.txt"),
            "logback", List.of("deploy/licenses/logback.txt"),
            "protobuf", List.of("deploy/licenses/protobuf.txt"),
            "snappy-java", List.of("LICENSE", "deploy/licenses/snappy-java.txt"),
            "zookeeper", List.of("LICENSE", "deploy/licenses/zookeeper.txt"));

    private static final Pattern LICENSE_ENTRY = Pattern.compile("(?i)META-INF/.*(LICENSE|NOTICE).*(?<!\\.class|/)");
    private static final Pattern RELATIVE_LINK = Pattern.compile("\\[([^]\\n]*)]\\((?!https?:)([^)#\\n]+)[^)\\n]*\\)");

    private static final String ZIP_README = """
            # Drover

            To see whether your hosts could be patched now, run this here. It installs nothing, and only reads:

                bin\\drover inspect HOST --html report.html

            [Inspect](manual/docs/inspect.md) explains the logins and the report, and
            [Install](manual/docs/install.md) sets up agents. [The manual](manual/README.md#manual) has the rest.
            """;

    /** The package's files by their paths, which use slashes. Sorted, so that the zip is reproducible. */
    private final Map<String, byte[]> files = new TreeMap<>();

    public static void main(String[] args) throws IOException, NoSuchAlgorithmException {
        String command = args.length == 0 ? "" : args[0];
        List<Path> paths = Stream.of(args).skip(1).map(Path::of).toList();
        if (command.equals("documents") && paths.size() == 1) {
            new Packager().writeDocuments(paths.get(0));
        } else if (command.equals("modules") && paths.isEmpty()) {
            System.out.println(modules());
        } else if (command.equals("windows-modules") && paths.isEmpty()) {
            System.out.println(windowsModules());
        } else if (command.equals("windows-runtime") && paths.size() == 1) {
            linkWindowsRuntime(paths.get(0));
        } else {
            require(command.equals("windows-zip") && (paths.size() == 1 || paths.size() == 2), USAGE);
            Optional<Path> runtime = paths.stream().skip(1).findFirst();
            System.out.println(new Packager().writeWindowsZip(paths.get(0), runtime));
        }
    }

    private void writeDocuments(Path folder) throws IOException {
        addManual();
        addLicenses();
        for (var file : files.entrySet()) {
            Path target = folder.resolve(file.getKey());
            Files.createDirectories(target.getParent());
            Files.write(target, file.getValue());
        }
    }

    private Path writeWindowsZip(Path folder, Optional<Path> runtime) throws IOException, NoSuchAlgorithmException {
        addFile("bin", Path.of("deploy/bin/drover.cmd"));
        addExamples("conf");
        addTree("conf/prometheus", Path.of("deploy/prometheus"), ".*");
        addTree("conf/grafana", Path.of("deploy/grafana"), ".*");
        addTree("windows", Path.of("deploy/windows"), "[^/]*\\.(ps1|cmd)|lib/[^/]*\\.ps1|Drover/.*");
        // cmd.exe needs CRLF to find labels.
        edit("bin/.*\\.cmd|(conf|windows)/.*", (name, text) -> text.replaceAll("\r*\n", "\r\n"));
        addProcrun();
        addFile("lib", JAR);
        for (Path library : libraries()) {
            addFile("lib/lib", library);
        }
        files.put("README.md", ZIP_README.getBytes(UTF_8));
        addManual();
        addFile("licenses", Path.of("LICENSE"));
        addFile("licenses", Path.of("docs/design/libraries.md"));
        addLicenses();
        if (runtime.isPresent()) {
            require(Files.isDirectory(runtime.get()), "the runtime " + runtime.get() + " is not a folder");
            addTree("runtime", runtime.get(), ".*");
        }

        String top = "drover-" + manifest("Implementation-Version");
        Path target = Files.createDirectories(folder).toRealPath().resolve(top + "-windows.zip");
        LocalDateTime time = timestamp();
        try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(target)))) {
            zip.setLevel(Deflater.BEST_COMPRESSION);
            for (var file : files.entrySet()) {
                ZipEntry entry = new ZipEntry(top + "/" + file.getKey());
                entry.setTimeLocal(time);
                zip.putNextEntry(entry);
                zip.write(file.getValue());
            }
        }
        return target;
    }

    /** Returns SOURCE_DATE_EPOCH if it is set, or else the fixed time that Maven gives to the jar's entries. */
    private static LocalDateTime timestamp() throws IOException {
        String seconds = System.getenv().getOrDefault("SOURCE_DATE_EPOCH", "");
        if (!seconds.isEmpty()) {
            return LocalDateTime.ofEpochSecond(Long.parseLong(seconds), 0, ZoneOffset.UTC);
        }
        try (var jar = new JarFile(JAR.toFile())) {
            return jar.getEntry(JarFile.MANIFEST_NAME).getTimeLocal();
        }
    }

    private void addProcrun() throws IOException, NoSuchAlgorithmException {
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(PROCRUN));
        String sum = HexFormat.of().formatHex(digest);
        require(
                sum.equals(PROCRUN_SHA256),
                PROCRUN + " has the SHA-256 " + sum + " (expected: " + PROCRUN_SHA256 + ")");
        addEntries("bin", PROCRUN, Pattern.compile("amd64/prunsrv\\.exe"));
        addEntries("licenses/commons-daemon", PROCRUN, Pattern.compile("(LICENSE|NOTICE)\\.txt"));
    }

    private void addExamples(String folder) throws IOException {
        try (var examples = Files.newDirectoryStream(Path.of("deploy"), "*.example.yaml")) {
            for (Path example : examples) {
                addFile(folder, example);
            }
        }
    }

    private void addManual() throws IOException {
        for (String page : List.of("README.md", "SECURITY.md", "CHANGELOG.md")) {
            addFile("manual", Path.of(page));
        }
        addTree("manual/docs", Path.of("docs"), ".*(?<!\\.jsonl)");
        // The pages for developers are of no use without the sources.
        files.keySet().removeIf(file -> file.matches("manual/docs/(develop\\.md|design/.*)"));
        addExamples("manual/deploy");
        edit("manual/.*\\.md", this::withoutDeadLinks);
    }

    /** A link to something that only a checkout has, such as a source file, becomes plain text. */
    private String withoutDeadLinks(String page, String text) {
        List<Path> packaged = files.keySet().stream().map(Path::of).toList();
        return RELATIVE_LINK.matcher(text).replaceAll(link -> {
            Path target = Path.of(page).resolveSibling(link.group(2)).normalize();
            boolean exists = packaged.stream().anyMatch(file -> file.startsWith(target));
            return Matcher.quoteReplacement(exists ? link.group() : link.group(1));
        });
    }

    private void addLicenses() throws IOException {
        for (Path jar : libraries()) {
            String library = jar.getFileName().toString().replaceFirst("\\.jar$", "");
            String folder = "licenses/" + library;
            for (var omitted : OMITTED_LICENSES.entrySet()) {
                if (library.matches("(" + omitted.getKey() + ")-.*")) {
                    for (String text : omitted.getValue()) {
                        addFile(folder, Path.of(text));
                    }
                }
            }
            addEntries(folder, jar, LICENSE_ENTRY);
            Pattern license = Pattern.compile(Pattern.quote(folder) + "/(?i)(?!NOTICE).*");
            require(
                    files.keySet().stream().anyMatch(license.asMatchPredicate()),
                    library + " has no license text; look it up, and add it to OMITTED_LICENSES");
        }
    }

    /** Reads the manifest, because the folder may still contain libraries of an earlier build. */
    private static List<Path> libraries() throws IOException {
        return Stream.of(manifest("Class-Path").split(" ", -1))
                .map(BUILD::resolve)
                .toList();
    }

    private static String manifest(String attribute) throws IOException {
        try (var jar = new JarFile(JAR.toFile())) {
            return jar.getManifest().getMainAttributes().getValue(attribute);
        }
    }

    /** Returns the modules that Drover's own classes use, and those that its libraries and TLS load by name. */
    private static String modules() {
        String classes = BUILD.resolve("classes").toString();
        List<String> arguments = List.of(
                "--multi-release", "25", "--ignore-missing-deps", "--no-recursive", "--print-module-deps", classes);
        return run("jdeps", arguments)
                + ",java.logging,java.security.sasl,jdk.naming.dns,jdk.security.auth,jdk.unsupported";
    }

    /** Adds Windows' certificate stores and code pages. */
    private static String windowsModules() {
        return modules() + ",jdk.crypto.mscapi,jdk.charsets";
    }

    private static void linkWindowsRuntime(Path jdk) throws IOException {
        // jlink writes classes of its own into the runtime, so the Windows JDK must have exactly its version.
        String version = System.getProperty("java.version");
        String remedy = "\nUnpack a JDK " + version + " for 64-bit Windows, and pass its folder:"
                + " mvn -Dwindows.jdk=FOLDER, or deploy/package --windows-jdk FOLDER";
        require(Files.exists(jdk.resolve("bin/java.exe")), jdk + " lacks bin/java.exe" + remedy);
        List<String> release = Files.readAllLines(jdk.resolve("release"));
        for (String wanted : List.of("JAVA_VERSION=\"" + version + "\"", "OS_ARCH=\"(x86_64|amd64)\"")) {
            require(release.stream().anyMatch(line -> line.matches(wanted)), jdk + "/release lacks " + wanted + remedy);
        }

        List<String> arguments = new ArrayList<>();
        // jlink finds the modules of its own JDK, which may have no jmods.
        if (!Files.isSameFile(jdk, Path.of(System.getProperty("java.home")))) {
            require(Files.exists(jdk.resolve("jmods/java.base.jmod")), jdk + " lacks jmods" + remedy);
            Collections.addAll(arguments, "--module-path", jdk.resolve("jmods").toString());
        }
        Collections.addAll(arguments, "--add-modules", windowsModules());
        Collections.addAll(arguments, "--strip-java-debug-attributes", "--no-header-files", "--no-man-pages");
        Collections.addAll(arguments, "--output", WINDOWS_RUNTIME.toString());
        deleteTree(WINDOWS_RUNTIME);
        run("jlink", arguments);

        // Without this line, drover.cmd would start Java twice to learn its version.
        for (String line : release) {
            if (line.startsWith("JAVA_RUNTIME_VERSION=")) {
                Files.writeString(WINDOWS_RUNTIME.resolve("release"), line + "\r\n", StandardOpenOption.APPEND);
            }
        }
    }

    private void addFile(String folder, Path file) throws IOException {
        files.put(folder + "/" + file.getFileName(), Files.readAllBytes(file));
    }

    /** Adds the files whose paths below {@code source} match the regular expression, and keeps those paths. */
    private void addTree(String folder, Path source, String pattern) throws IOException {
        try (Stream<Path> tree = Files.walk(source, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : tree.toList()) {
                String name = source.relativize(file).toString().replace('\\', '/');
                if (name.matches(pattern) && Files.isRegularFile(file)) {
                    files.put(folder + "/" + name, Files.readAllBytes(file));
                }
            }
        }
    }

    /** Adds the matching entries of an archive, without their folders. */
    private void addEntries(String folder, Path archive, Pattern pattern) throws IOException {
        try (var zip = new ZipFile(archive.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (pattern.matcher(entry.getName()).matches()) {
                    byte[] content = zip.getInputStream(entry).readAllBytes();
                    files.put(folder + "/" + Path.of(entry.getName()).getFileName(), content);
                }
            }
        }
    }

    /** Replaces the text of each file whose path matches by a function of its path and text. */
    private void edit(String pattern, BiFunction<String, String, String> change) {
        for (var file : files.entrySet()) {
            if (file.getKey().matches(pattern)) {
                String text = new String(file.getValue(), UTF_8);
                file.setValue(change.apply(file.getKey(), text).getBytes(UTF_8));
            }
        }
    }

    private static void deleteTree(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> tree = Files.walk(folder)) {
                for (Path file : tree.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Runs a tool of the JDK, and returns its output. */
    private static String run(String name, List<String> arguments) {
        Optional<ToolProvider> tool = ToolProvider.findFirst(name);
        require(tool.isPresent(), "this Java lacks " + name + " (expected: a full JDK)");
        StringWriter output = new StringWriter();
        PrintWriter errors = new PrintWriter(System.err, true, System.err.charset());
        int status = tool.get().run(new PrintWriter(output), errors, arguments.toArray(String[]::new));
        require(status == 0, name + " failed: " + output);
        return output.toString().strip();
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            System.err.println("deploy/java/Packager.java: " + problem);
            System.exit(2);
        }
    }
}
