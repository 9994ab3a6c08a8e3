package io.coffer.deploy.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.deploy.packaging.ContainedLibraries.Library;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.ratis.thirdparty.io.grpc.internal.GrpcUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.thirdparty.jackson.core.json.PackageVersion;

final class ContainedLibrariesTest {
    @Test
    void theVersionsAreThoseThatTheContainedCodeReports() throws Exception {
        String grpc = GrpcUtil.getGrpcBuildVersion().getImplementationVersion();
        assertThat(inJarOf(GrpcUtil.class))
                .contains(new Library("io.grpc", "grpc-core", grpc))
                .extracting(Library::name)
                .contains("netty-handler", "protobuf-java", "guava")
                .doesNotContain("ratis-thirdparty-misc", "slf4j-api");
        assertThat(inJarOf(PackageVersion.class))
                .contains(new Library("com.fasterxml.jackson.core", "jackson-core", PackageVersion.VERSION.toString()));
    }

    @ParameterizedTest
    @CsvSource({
        "new-1.0.jar, has relocated classes of an unknown library",
        "ratis-thirdparty-misc-9.jar, no longer has META-INF/DEPENDENCIES",
        "third-party-jackson-core-9.jar, no longer has /fdp/"
    })
    void aJarThatHidesItsLibrariesFailsTheBuild(String name, String cause, @TempDir Path temp) throws IOException {
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(temp.resolve(name)))) {
            jar.putNextEntry(new ZipEntry("org/example/shaded/Parser.class"));
        }
        assertThatThrownBy(() -> ContainedLibraries.of(temp.resolve(name).toString()))
                .hasMessageStartingWith(name + " " + cause);
    }

    private static List<Library> inJarOf(Class<?> type) throws Exception {
        return ContainedLibraries.of(
                type.getProtectionDomain().getCodeSource().getLocation().toURI().getPath());
    }
}
