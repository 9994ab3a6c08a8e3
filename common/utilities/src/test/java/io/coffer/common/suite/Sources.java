package io.coffer.common.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The sources of the checkout in which a test runs. */
public final class Sources {
    private Sources() {}

    /** Returns the first directory upwards that has the Maven wrapper. */
    public static Path root() {
        for (Path at = Path.of("").toAbsolutePath(); at != null; at = at.getParent()) {
            if (Files.exists(at.resolve("mvnw"))) {
                return at;
            }
        }
        throw new IllegalStateException("not inside a checkout");
    }

    /** Returns the text of the main source file that declares this type, from any module. */
    public static String of(Class<?> type) {
        String file = "src/main/java/" + type.getNestHost().getName().replace('.', '/') + ".java";
        try (Stream<Path> modules = Files.walk(root(), 2)) {
            return Files.readString(modules.map(module -> module.resolve(file))
                    .filter(Files::exists)
                    .findFirst()
                    .orElseThrow());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
