package io.coffer.deploy.observe;

import static io.coffer.gateway.feature.inspect.ProcessView.Level.DEBUG;
import static io.coffer.gateway.feature.inspect.ProcessView.Level.ERROR;
import static io.coffer.gateway.feature.inspect.ProcessView.Level.INFO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogLevelsTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private final LoggerContext context = new LoggerContext();
    private final Logger service = context.getLogger("io.coffer.gateway.api.s3.S3Service");
    private final LogLevels levels = new LogLevels(context);

    @Test
    void theConfiguredLevelReturnsAfterTheLastChange() {
        context.getLogger("io.coffer").setLevel(Level.WARN);
        levels.set("io.coffer", ERROR, HOUR);
        assertThat(service.getEffectiveLevel()).isEqualTo(Level.ERROR);

        levels.set("io.coffer", DEBUG, Duration.ofMillis(1));

        await().until(() -> levels.list().isEmpty());
        assertThat(service.getEffectiveLevel()).isEqualTo(Level.WARN);
    }

    @Test
    void aLoggerMayBeShortenedAsInTheLogOrNotBeLoadedYet() {
        levels.set("i.c.g.api.s3.S3Service", DEBUG, HOUR);
        levels.set("io.coffer.dataserver", DEBUG, HOUR);
        assertThat(service.getLevel()).isEqualTo(Level.DEBUG);

        assertThat(levels.reset("")).hasSize(2);
        assertThat(service.getLevel()).isNull();
    }

    @Test
    void aMisspeltLoggerIsRefusedAndNotCreated() {
        assertThatThrownBy(() -> levels.set("io.coffer.gatway", DEBUG, HOUR))
                .hasMessage("there is no logger 'io.coffer.gatway'; the nearest known is io.coffer.gateway");
        assertThat(context.exists("io.coffer.gatway")).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ROOT", "io", "io.netty", "org.eclipse.angus.mail.smtp", "com.unboundid", "org.apache.ratis"})
    void noLibraryIsSetToDebug(String library) {
        Logger logger = context.getLogger(library);
        levels.set(library, INFO, HOUR);

        assertThatThrownBy(() -> levels.set(library, DEBUG, HOUR)).hasMessageContaining("would log secrets");
        assertThat(logger.isDebugEnabled()).isFalse();
        levels.reset(library);
    }
}
