package io.coffer.it.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.rules.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jobs of {@code integration-tests/clients/run} whose clients the second tier does not install. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
class FurtherClientsIT {
    private static final String JOBS = "aws1 aws2 ruby go cpp javascript postman mc hadoop balancers";

    @Test
    void eachDoesItsJob(@TempDir Path directory) throws Exception {
        Path log = directory.resolve("log");
        ProcessBuilder script = new ProcessBuilder(
                        Checkout.directory()
                                .resolve("integration-tests/clients/run")
                                .toString(),
                        JOBS)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        script.environment().put("CLIENTS_MIB", "16");
        script.environment().remove("CLIENTS_REQUIRED");
        Process process = script.start();
        try {
            int code = process.waitFor();
            String output = Files.readString(log);
            assertThat(code).as(output).isZero();
            assumeTrue(output.contains(" 0 skipped"), output);
        } finally {
            process.descendants().forEach(ProcessHandle::destroy);
        }
    }
}
