package io.coffer.deploy.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.checksum.KernelProbe;
import io.coffer.common.seal.Sealer;
import io.coffer.common.suite.Suite;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import jdk.incubator.vector.IntVector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The JVMs of tests have the vector module from their start. Those of servers don't, so this test starts one with the launcher's flags. */
@Tag(Suite.RELEASE)
class LauncherOptionsTest {
    @ParameterizedTest
    @CsvSource({"-Dcoffer.vectors=true, true", "-Dcoffer.vectors=False, false", "-XX:TieredStopAtLevel=1, false"})
    void aServerLoadsTheVectorModuleWhereItIsOfUse(String flag, boolean used) throws Exception {
        assertThat(run(Probing.class, flag)).contains("in use: " + used).doesNotContain("CompileCommand", "WARNING");
    }

    /** The flags name methods of the JDK, which another release may rename. */
    @Test
    void aFewLongMessagesGetTheCipherOptimized() throws Exception {
        assertThat(run(Sealing.class, "-XX:+PrintCompilation")
                        .lines()
                        .filter(line -> line.matches(".* 4 +com.sun.crypto.*")))
                .anyMatch(line -> line.contains("GHASH::update "))
                .anyMatch(line -> line.contains("CounterMode::crypt "));
    }

    @Test
    void theReportOfACrashStaysInMemory() throws Exception {
        Process process = start(Crashing.class, "-XX:+CrashOnOutOfMemoryError");
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isNotZero();
        assertThat(new File("/dev/shm/coffer-crash-" + process.pid() + ".log").delete())
                .as(output)
                .isTrue();
    }

    private static Process start(Class<?> program, String flag) throws IOException {
        return new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "@src/main/launcher/jvm.options",
                        "@src/main/launcher/server.options",
                        flag,
                        "-cp",
                        System.getProperty("java.class.path"),
                        program.getName())
                .redirectErrorStream(true)
                .start();
    }

    private static String run(Class<?> program, String flag) throws Exception {
        Process process = start(program, flag);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    static final class Crashing {
        private Crashing() {}

        public static void main(String[] args) {
            System.out.println(new long[Integer.MAX_VALUE].length);
        }
    }

    static final class Sealing {
        private Sealing() {}

        public static void main(String[] args) throws GeneralSecurityException {
            Sealer sealer = new Sealer(new byte[32], new SecureRandom());
            for (int i = 0; i < 4; i++) {
                var _ = sealer.open("piece", sealer.seal("piece", new byte[2 << 20]));
            }
        }
    }

    /** Probes a kernel that wins as soon as it can run at all. */
    static final class Probing {
        private Probing() {}

        public static void main(String[] args) throws InterruptedException {
            KernelProbe probe = new KernelProbe("test", Probing::slowly, () -> Vectors.seven());
            System.out.println("in use: " + probe.awaitDecision(Duration.ofMinutes(1)));
        }

        private static long slowly() {
            LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
            return 7;
        }
    }

    private static final class Vectors {
        static long seven() {
            return IntVector.broadcast(IntVector.SPECIES_128, 3).add(4).lane(0);
        }
    }
}
