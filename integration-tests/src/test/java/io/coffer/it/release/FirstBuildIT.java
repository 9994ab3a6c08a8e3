package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import io.coffer.rules.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** The first {@code ./coffer server} of a clone of the last commit, which builds the program in a way of its own. */
@OwnStore
@Tag(Suite.RELEASE)
class FirstBuildIT {
    /** A user without a name, who has downloaded nothing yet. */
    private static final String STRANGER = "54321";

    @Test
    void aFreshCloneShowsItsProgressAndServesWithoutRoot(@TempDir Path home) throws Exception {
        assumeTrue(Files.exists(Checkout.directory().resolve(".git")), "this is not a clone");
        Release.run(home, Map.of(), "git", "clone", "--depth=1", "file://" + Checkout.directory(), "coffer");
        Path checkout = home.resolve("coffer");
        Path program = withoutRoot(checkout.resolve("coffer"), home);

        // The tests run with KEEP_COFFER_BUILD=yes, which would prevent the class cache.
        Map<String, String> environment = Map.of("COFFER_MEMORY", "4GiB", "KEEP_COFFER_BUILD", "");

        try (StoreProcess process = StoreProcess.start(program, List.of(checkout.resolve("data")), environment);
                Store store =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)) {
            store.s3().createBucket(create -> create.bucket("first"));
            store.s3().putObject(put -> put.bucket("first").key("key"), RequestBody.fromString("content"));

            assertThat(store.s3()
                            .getObjectAsBytes(get -> get.bucket("first").key("key"))
                            .asUtf8String())
                    .isEqualTo("content");
            assertThat(process.output()).contains("coffer: compiling gateway/store [");
            assertThat(checkout.resolve("gateway/store/target/classes"))
                    .as("classes that a later build would take for checked")
                    .doesNotExist();
            assertThat(checkout.resolve("deploy/target/server.aot"))
                    .as("a class cache for which the server has waited")
                    .doesNotExist();
            await().atMost(Duration.ofMinutes(20))
                    .until(() -> Files.exists(checkout.resolve("deploy/target/trained-at")));
            assertThat(Files.getAttribute(checkout.resolve("data"), "unix:uid")).isNotEqualTo(0);
        }
    }

    private static Path withoutRoot(Path program, Path home) throws Exception {
        if (!"root".equals(System.getProperty("user.name"))) {
            return program;
        }
        Path script = Files.writeString(home.resolve("without-root"), """
                #!/bin/sh
                cd '%1$s'
                exec setpriv --reuid=%2$s --regid=%2$s --clear-groups env HOME='%1$s' '%3$s' "$@"
                """.formatted(home, STRANGER, program));
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
        Release.run(home, Map.of(), "chown", "-R", STRANGER + ":" + STRANGER, ".");
        return script;
    }
}
