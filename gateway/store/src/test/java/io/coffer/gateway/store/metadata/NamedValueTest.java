package io.coffer.gateway.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.SystemGroupCalls;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.memory.MetadataCall;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class NamedValueTest {
    private static final long NOW = 1_760_000_000_000L;

    @AutoClose
    private final MemoryMetadata group = new MemoryMetadata(() -> NOW).upgraded();

    private final MetadataService metadata = new MetadataService(
            group, () -> Instant.ofEpochMilli(NOW), ThreadLocalRandom::current, Duration.ofSeconds(10));
    private final NamedValue<String, RequestException> value = NamedValue.ofText(metadata, ValueNames.PROFILES);

    /** Another writer stores a text just before each of the next writes. */
    private void overtake(int writes) {
        group.intercept(Interceptor.before(call -> group.given()
                        .document(
                                ((ClusterCommand.SetDocument) call.message()).name(),
                                StandardCharsets.UTF_8.encode("other")))
                .times(writes)
                .when(MetadataCall::isCommand));
    }

    @Test
    void aNameMustBeListed() {
        assertThatThrownBy(() -> NamedValue.ofText(metadata, "unlisted")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> NamedValue.ofText(metadata, ValueNames.PROFILES + "/1"))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aChangeIsRepeatedOnTheNewerValue() throws Exception {
        overtake(SystemGroupCalls.MAX_ATTEMPTS - 1);
        NamedValue.Stored<String> result = value.update(text -> text + " mine");
        assertThat(result).isEqualTo(new NamedValue.Stored<>(SystemGroupCalls.MAX_ATTEMPTS, "other mine"));
        assertThat(value.read()).isEqualTo(result);
    }

    @Test
    void aChangeGivesUpAfterTooManyConflicts() throws Exception {
        overtake(SystemGroupCalls.MAX_ATTEMPTS);
        assertThatThrownBy(() -> value.update(text -> text + " mine"))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.STALE_EPOCH));
        assertThat(value.read().value()).isEqualTo("other");
    }

    @Test
    void onlyARewriteStoresAnUnchangedValue() throws Exception {
        value.update(text -> text);
        assertThat(value.read()).isEqualTo(new NamedValue.Stored<>(0, ""));
        value.rewrite(text -> text);
        assertThat(value.read()).isEqualTo(new NamedValue.Stored<>(1, ""));
    }

    @Test
    void onlyTheStoredRevisionIsReplaced() throws Exception {
        assertThat(value.replace(0, "first")).isTrue();
        assertThat(value.replace(0, "second")).isFalse();
        assertThat(value.read()).isEqualTo(new NamedValue.Stored<>(1, "first"));
    }

    @Test
    void aSettingOfAnAccountIsStoredDespiteAConflict() throws Exception {
        AccountDocuments settings = new AccountDocuments(metadata, ValueNames.ACCOUNT_SUSPENSION);
        AccountId account = new AccountId("000000000001");
        overtake(1);
        settings.set(account, StandardCharsets.UTF_8.encode("mine"));
        assertThat(settings.find(account)).isEqualTo(StandardCharsets.UTF_8.encode("mine"));
    }
}
