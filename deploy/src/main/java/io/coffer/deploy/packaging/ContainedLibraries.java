package io.coffer.deploy.packaging;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prints the libraries that the given jars contain, as components for the SBOM of a release. Maven knows only declared dependencies. It fails on a jar that
 * has relocated classes and names no library.
 */
final class ContainedLibraries {
    /** Guava's package {@code thirdparty} is its own code. */
    private static final Pattern RELOCATED =
            Pattern.compile("(?<!com/google)/(shaded?|shadow|third_?party|repackaged|relocated|vendor(ed)?)/");

    /** @param version empty if the jar does not record it */
    record Library(String group, String name, String version) {}

    private final ZipFile jar;
    private final String file;
    private final String paths;

    private ContainedLibraries(ZipFile jar) {
        this.jar = jar;
        this.file = fileName(jar.getName());
        this.paths = jar.stream().map(ZipEntry::getName).collect(Collectors.joining("\n"));
    }

    public static void main(String[] jars) throws IOException {
        for (String jar : jars) {
            for (Library library : of(jar)) {
                System.out.println("    " + component(library, fileName(jar)) + ",");
            }
        }
    }

    static List<Library> of(String path) throws IOException {
        try (ZipFile jar = new ZipFile(path)) {
            return new ContainedLibraries(jar).all();
        }
    }

    private List<Library> all() throws IOException {
        String artifact = file.replaceFirst("-\\d.*", "");
        List<Library> libraries = new ArrayList<>(withoutProperties(artifact));
        for (String path :
                paths.lines().filter(one -> one.endsWith("/pom.properties")).toList()) {
            Properties pom = new Properties();
            pom.load(new StringReader(read(path)));
            String name = pom.getProperty("artifactId", "");
            if (!name.equals(artifact)) {
                libraries.add(new Library(pom.getProperty("groupId", ""), name, pom.getProperty("version", "")));
            }
        }
        if (libraries.isEmpty() && RELOCATED.matcher(paths).find()) {
            throw new IOException(file + " has relocated classes of an unknown library; name it in ContainedLibraries");
        }
        return libraries;
    }

    /** The libraries that have left no {@code pom.properties} in the jar. */
    private List<Library> withoutProperties(String artifact) throws IOException {
        return switch (artifact) {
            case "ratis-thirdparty-misc" ->
                find("(io.grpc|io.perfmark|com.google.protobuf):(\\S+):jar:(\\S+)", read("META-INF/DEPENDENCIES"))
                        .stream()
                        .map(found -> new Library(found.group(1), found.group(2), found.group(3)))
                        .toList();
            case "prometheus-metrics-exposition-formats" ->
                List.of(new Library("com.google.protobuf", "protobuf-java", version("google_protobuf_(\\w+)/", paths)));
            case "third-party-jackson-core" ->
                List.of(
                        new Library("com.fasterxml.jackson.core", "jackson-core", version("/fdp/v(\\w+)/", paths)),
                        new Library("ch.randelshofer", "fastdoubleparser", ""));
            case "jackson-core" -> {
                String pom = read("META-INF/maven/tools.jackson.core/jackson-core/pom.xml");
                String version = version("fastdoubleparser</artifactId>\\s*<version>([\\d.]+)<", pom);
                yield List.of(new Library("ch.randelshofer", "fastdoubleparser", version));
            }
            case "kafka-clients" ->
                List.of(
                        new Library("com.google.protobuf", "protobuf-java", ""),
                        new Library("io.opentelemetry.proto", "opentelemetry-proto", ""));
            case "opentelemetry-context" -> List.of(new Library("com.blogspot.mydailyjava", "weak-lock-free", ""));
            case "opentelemetry-sdk-trace" -> List.of(new Library("org.jctools", "jctools-core", ""));
            default -> List.of();
        };
    }

    private String version(String pattern, String text) throws IOException {
        return find(pattern, text).getFirst().group(1).replace('_', '.');
    }

    private List<MatchResult> find(String pattern, String text) throws IOException {
        List<MatchResult> found =
                Pattern.compile(pattern).matcher(text).results().toList();
        if (found.isEmpty()) {
            throw changed(pattern);
        }
        return found;
    }

    private String read(String path) throws IOException {
        ZipEntry entry = jar.getEntry(path);
        if (entry == null) {
            throw changed(path);
        }
        try (InputStream in = jar.getInputStream(entry)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private IOException changed(String missing) {
        return new IOException(file + " no longer has " + missing + "; correct its case in ContainedLibraries");
    }

    private static ObjectNode component(Library library, String container) {
        ObjectNode component = JsonMapper.shared()
                .createObjectNode()
                .put("type", "library")
                .put("group", library.group())
                .put("name", library.name());
        if (!library.version().isEmpty()) {
            component.put("version", library.version());
            component.put("purl", "pkg:maven/" + library.group() + "/" + library.name() + "@" + library.version());
        }
        component
                .putArray("properties")
                .addObject()
                .put("name", "coffer:contained-in")
                .put("value", container);
        return component;
    }

    private static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
