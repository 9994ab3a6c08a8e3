package io.coffer.gateway.feature.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.core.xml.NotificationConfiguration;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The golden bytes of {@code docs/internals/formats/change-log.md}. */
class EventRulesFormatTest {
    @Test
    void theDefinitionOfASubscription() {
        ByteBuffer golden = StandardCharsets.UTF_8.encode("""
                {"bucket":"b","owner":"123456789012","region":"r","rules":[{"place":1,"rule":\
                {"service":"Queue","id":"i","arn":"a","events":["e"],"prefix":"p","suffix":"s"}}]}""");
        EventRules rules = new EventRules(
                "b",
                "123456789012",
                "r",
                List.of(new EventRules.Placed(
                        1, new NotificationConfiguration.Rule("Queue", "i", "a", List.of("e"), "p", "s"))));

        assertThat(rules.encode()).isEqualTo(golden);
        assertThat(EventRules.decode(golden)).isEqualTo(rules);
    }
}
