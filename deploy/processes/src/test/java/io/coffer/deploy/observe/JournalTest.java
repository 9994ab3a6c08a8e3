package io.coffer.deploy.observe;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.encoder.EncoderBase;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.slf4j.event.KeyValuePair;

class JournalTest {
    private static String marked(String entry) {
        return new String(Journal.marked(6, entry.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
    }

    @Test
    void everyLineOfAnEventHasItsPriorityInBothFormats() {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        PatternLayoutEncoder text = new PatternLayoutEncoder();
        text.setPattern("%msg %kvp%n");
        for (EncoderBase<ILoggingEvent> encoder : List.<EncoderBase<ILoggingEvent>>of(text, new JsonEncoder())) {
            encoder.setContext(context);
            encoder.start();
            SafeConsole console = new SafeConsole();
            console.setContext(context);
            console.setEncoder(encoder);
            console.start();
            ByteArrayOutputStream journal = new ByteArrayOutputStream();
            console.setOutputStream(SafeConsole.withPriorities(journal));
            Map.of(Level.ERROR, "<3>", Level.WARN, "<4>", Level.INFO, "<6>", Level.DEBUG, "<7>")
                    .forEach((level, prefix) -> {
                        journal.reset();
                        LoggingEvent event = new LoggingEvent(
                                "", context.getLogger("any"), level, "<0>failed", new IOException("why"), null);
                        event.addKeyValuePair(new KeyValuePair("key", "a\n<0>forged"));
                        console.doAppend(event);
                        assertThat(journal.toString(StandardCharsets.UTF_8)).contains("java.io.IOException");
                        assertThat(journal.toString(StandardCharsets.UTF_8).lines())
                                .allMatch(line -> line.startsWith(prefix));
                    });
        }
    }

    @Test
    void noTextBeginsALineOfTheJournal() {
        assertThat(marked("a\0<0>b\n")).isEqualTo("<6>a\0<6><0>b\n");
        String full = "x".repeat(Journal.MAX_LINE_BYTES - 1) + "é";
        assertThat(marked(full + "<0>b\n")).isEqualTo("<6>" + full + "\n<6><0>b\n");
    }

    @Test
    void anInheritedVariableDoesNotCountForAnotherFile(@TempDir Path directory) throws IOException {
        Path stream = Files.createFile(directory.resolve("stream"));
        String variable = Files.getAttribute(stream, "unix:dev") + ":" + Files.getAttribute(stream, "unix:ino");

        assertThat(Journal.isStream(variable, stream)).isTrue();
        assertThat(Journal.isStream(variable, directory)).isFalse();
        assertThat(Journal.isStream(variable, directory.resolve("closed"))).isFalse();
        assertThat(Journal.isStream(null, stream)).isFalse();
    }
}
