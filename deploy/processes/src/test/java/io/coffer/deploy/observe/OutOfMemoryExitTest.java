package io.coffer.deploy.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class OutOfMemoryExitTest {
    /** A process that asks for more direct memory than it may have. */
    static final class Greedy {
        private Greedy() {}

        public static void main(String[] arguments) {
            ProcessLog.takeOver();
            try {
                System.out.println(ByteBuffer.allocateDirect(8 << 20));
            } catch (OutOfMemoryError e) {
                if (arguments[0].equals("uncaught")) {
                    throw e;
                }
                LoggerFactory.getLogger("library").debug("connection {} failed", 7, new IllegalStateException(e));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"uncaught", "caught by a library"})
    void aServerWithoutDirectMemoryEndsLikeOneWithoutHeap(String how) throws Exception {
        Process process = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:MaxDirectMemorySize=4m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Greedy.class.getName(),
                        how)
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(said).isEqualTo(3);
        assertThat(said).contains("out of memory", "direct buffer memory");
    }
}
