package io.coffer.deploy.observe;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.LoggingEvent;
import io.coffer.common.net.EventLoops;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class SafeConsoleTest {
    private final LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final CompletableFuture<Boolean> answers = new CompletableFuture<>();

    private final ByteArrayOutputStream hanging = new ByteArrayOutputStream() {
        @Override
        public void write(byte[] bytes, int offset, int length) {
            if (answers.join()) {
                super.write(bytes, offset, length);
            }
        }
    };

    @Test
    void anOutputThatHangsStopsNoEventLoopAndGetsItsLinesLater() throws Exception {
        PatternLayoutEncoder text = new PatternLayoutEncoder();
        text.setPattern("%msg%n");
        text.setContext(context);
        text.start();
        SafeConsole console = new SafeConsole();
        console.setContext(context);
        console.setEncoder(text);
        console.start();
        console.setOutputStream(hanging);
        try {
            for (String line : List.of("first", "second")) {
                LoggingEvent event = new LoggingEvent("", context.getLogger("any"), Level.WARN, line, null, null);
                EventLoops.ADMIN.group().submit(() -> console.doAppend(event)).get(20, TimeUnit.SECONDS);
            }
        } finally {
            answers.complete(true);
        }
        Awaitility.await()
                .untilAsserted(() ->
                        assertThat(hanging.toString(StandardCharsets.UTF_8)).isEqualTo("first\nsecond\n"));
    }
}
