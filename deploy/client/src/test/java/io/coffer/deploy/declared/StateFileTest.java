package io.coffer.deploy.declared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.config.ValueOrList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StateFileTest {
    @TempDir
    Path directory;

    /** A semicolon stands for the end of a line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            buckets:;- name: photos;  versoning: true | :3: unknown key buckets[].versoning; the nearest known is buckets[].versioning
            buckets:;- name: photos;- versioning: true | :3: buckets[].name is missing
            buckets:;- name: photos;- name: a_b | :3: buckets[]: The name of a bucket has
            buckets:;- name: photos;- name: photos | bucket photos is declared twice
            buckets:;- name: photos;  versioning: false;  object-lock: true | object-lock needs versioning
            buckets:;- name: photos;  policy: '{' | :3: buckets[]: policy:
            buckets:;- name: photos;  lifecycle: [{id: a, expire-days: 0}] | :3: buckets[]: lifecycle:
            buckets:;- name: photos;  quota: {bytes: much} | :3: buckets[].quota.bytes:
            buckets:;- name: photos;  rate-limit: {bytes-in: 10M} | :3: buckets[].rate-limit.bytes-in: '10M' is ambiguous
            policies:;- name: mine;  document: '{"Statement": 1}' | :3: policies[]: document:
            policies:;- {name: readonly, document: '{}'} | belongs to a built-in policy
            settings:;- {key: alarms.email.password, value: [hush]} | the setting alarms.email.password is one value
            settings:;- {key: alarms.email.to, value: ['hush,b']} | cannot contain a comma
            users:;- name: a/b | :2: users[]: name: 'a/b' is not
            event-targets:;- {name: a} | :2: event-targets[]: give exactly one of url,
            event-targets:;- {name: a, url: 'https://h/hush'} | event target a: a webhook needs a signing-secret
            event-targets:;- {name: a, url: 'mqtt://h/t', timeout: 5s} | event target a: only a webhook has a timeout
            event-targets:;- {name: a, url: 'mqtts://h/t', key-file: state.yaml} | a client certificate and its key go together
            event-targets:;- {name: hush, url: 'mqtts://h/t', key-file: absent} | there is no file
            event-targets:;- {name: a, url: 'mqtts://h/hush', certificate-file: state.yaml, key-file: state.yaml} | the client certificate is refused
            keys:;- {access-key: KEY} | :2: keys[]: give exactly one of secret,
            keys:;- {access-key: KEY, secret: hush} | the secret of key KEY is not one line of 8 to 128 characters
            keys:;- {access-key: KEY, secret: "hush-hush\\u00a0"} | :2: the value has
            keys:;- {access-key: KEY, secret: '${NAME}'} | name a variable with secret-variable
            keys:;- {access-key: KEY, secret-variable: UNSET} | the variable UNSET is not set
            keys:;- {access-key: KEY, secret-file: absent} | there is no file
            """)
    void aFaultIsNamedWithoutQuotingASecret(String yaml, String message) throws IOException {
        Path file = Files.writeString(directory.resolve("state.yaml"), yaml.replace(';', '\n'));

        assertThatThrownBy(() -> StateFile.read(file.toString(), Map.of()))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith(file.toString())
                .hasMessageContaining(message)
                .hasMessageNotContaining("hush");
    }

    @Test
    void aWindowMayBeOffAndASettingAList() throws Exception {
        Path file = Files.writeString(directory.resolve("state.yaml"), """
                buckets: [{name: vault, recovery-window: off}]
                settings: [{key: alarms.email.to, value: [a@example.org, b@example.org]}]
                """);

        StateFile.read(file.toString(), Map.of());
        Declaration read =
                ConfigLoader.load(Declaration.class, ConfigSource.ofFile(file.toString(), Map.of(), Set.of()));
        assertThat(read.buckets().getFirst().recoveryWindow()).contains(new DeclaredBucket.Window(Duration.ZERO));
        assertThat(read.settings().getFirst().value().map(ValueOrList::text)).contains("a@example.org,b@example.org");
    }

    @Test
    void aRetentionModeMayBeSpeltAsInS3() throws IOException {
        Path file = Files.writeString(
                directory.resolve("state.yaml"),
                "buckets: [{name: vault, object-lock: true, default-retention: {mode: GOVERNANCE, days: 1}}]");

        assertThatCode(() -> StateFile.read(file.toString(), Map.of())).doesNotThrowAnyException();
    }
}
