package io.coffer.common.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the nested classes, which neither Maven nor {@code integration-tests/run} takes for tests. */
final class RunnerTest {
    private static final String ANY = "none() | any()";

    private static Runner runner;

    @TempDir
    private Path reports;

    @BeforeEach
    void makeRunner() {
        runner = new Runner(reports, new PrintStream(OutputStream.nullOutputStream()));
    }

    @Test
    void aReportNamesThePassedTheSkippedAndTheFailedTests() {
        assertThat(runner.run(List.of(Mixed.class.getName()), ANY)).isFalse();
        assertThat(report(Mixed.class))
                .content()
                .contains(
                        "name=\"passes\"></",
                        "name=\"isSkipped\"><skipped/>",
                        "name=\"fails\"><failure message=\"&quot;a&quot; is &lt;b> &amp; c\"/>");
    }

    @Test
    void methodsAreChosenByPatternsAndByTags() {
        assertThat(runner.run(List.of(Mixed.class.getName() + "#pass*"), ANY)).isTrue();
        assertThat(report(Mixed.class)).content().contains("passes").doesNotContain("isSkipped");

        assertThat(runner.run(List.of(Mixed.class.getName()), "chosen")).isTrue();
        assertThat(report(Mixed.class)).content().contains("isSkipped").doesNotContain("passes");
    }

    @Test
    void aNameWithoutATestFailsTheRun() {
        assertThat(runner.run(List.of(Mixed.class.getName() + "#passes", Mixed.class.getName() + "#typo"), ANY))
                .isFalse();
    }

    @Test
    void aClassThatIsSkippedOrFailsAsAWholeSaysSo() {
        assertThat(runner.run(List.of(WithoutItsTool.class.getName(), FailingAtItsEnd.class.getName()), ANY))
                .isFalse();
        assertThat(report(WithoutItsTool.class)).content().contains("<skipped/>");
        assertThat(report(FailingAtItsEnd.class)).content().contains("<failure ");
    }

    @Test
    void aStopKeepsTheReportsOfEndedClassesOnly() {
        List<String> tests =
                List.of(Mixed.class.getName() + "#passes", Stopped.class.getName(), FailingAtItsEnd.class.getName());

        assertThat(runner.run(tests, ANY)).isFalse();
        assertThat(reports.toFile().listFiles())
                .containsExactly(report(Mixed.class).toFile());
    }

    @Test
    void aSharedResourceThatFailsAtTheEndFailsEveryClass() {
        assertThat(runner.run(List.of(Sharing.class.getName()), ANY)).isFalse();
        assertThat(report(Sharing.class)).content().contains("<failure ");
    }

    private Path report(Class<?> tests) {
        return reports.resolve("TEST-" + tests.getName() + ".xml");
    }

    static final class Mixed {
        @Test
        void passes() {}

        @Test
        @Tag("chosen")
        void isSkipped() {
            assumeTrue(false);
        }

        @Test
        void fails() {
            throw new AssertionError("\"a\" is\n<b> & c");
        }
    }

    static final class WithoutItsTool {
        @BeforeAll
        static void findTool() {
            assumeTrue(false);
        }

        @Test
        void passes() {}
    }

    static final class FailingAtItsEnd {
        @AfterAll
        static void end() {
            throw new AssertionError();
        }

        @Test
        void passes() {}
    }

    static final class Stopped {
        @Test
        void waitsForever() throws InterruptedException {
            runner.stop();
            new CountDownLatch(1).await();
        }
    }

    static final class Sharing {
        @RegisterExtension
        static final BeforeAllCallback STORE = context -> context.getRoot()
                .getStore(ExtensionContext.Namespace.GLOBAL)
                .put("store", (AutoCloseable) () -> {
                    throw new AssertionError("the server has logged an error");
                });

        @Test
        void passes() {}
    }
}
