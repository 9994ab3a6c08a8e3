package io.coffer.gateway.store.kms;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RootKeyWatchTest {
    private long nanos;
    private @Nullable RootKeyOutlook outlook = RootKeyOutlook.SOUND;

    private final RootKeyWatch watch =
            new RootKeyWatch(new RootKeys(List.of(new Told(), new Told()), RootKeys.Origin.OPERATOR), () -> nanos);

    /** An encryption key that is as it is told. */
    private final class Told implements RootKey {
        @Override
        public String name() {
            return "told";
        }

        @Override
        public ByteBuffer wrap(String of, byte[] key) {
            return ByteBuffer.wrap(key);
        }

        @Override
        public byte[] unwrap(String of, ByteBuffer wrapped) {
            return wrapped.array();
        }

        @Override
        public RootKeyOutlook look() {
            if (outlook == null) {
                throw new IllegalStateException("a bug");
            }
            return outlook;
        }
    }

    @Test
    void itLooksEveryHourAndMoreOftenWhereItMustRenew() {
        assertThat(watch.look()).isEqualTo(Duration.ofHours(1));
        assertThat(watch.tokenSeconds()).isNaN();
        outlook = new RootKeyOutlook(true, "", Duration.ofMinutes(20));
        assertThat(watch.look()).isEqualTo(Duration.ofMinutes(5));
        outlook = new RootKeyOutlook(true, "", Duration.ofSeconds(1));
        assertThat(watch.look()).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void whatIsLeftRunsDownBetweenLooks() {
        outlook = new RootKeyOutlook(true, "", Duration.ofMinutes(20));
        watch.look();
        assertThat(watch.tokenSeconds()).isEqualTo(1200);
        nanos += Duration.ofMinutes(1).toNanos();
        assertThat(watch.tokenSeconds()).isEqualTo(1140);
        nanos += Duration.ofHours(1).toNanos();
        assertThat(watch.tokenSeconds()).isZero();
    }

    @Test
    void aKeyThatCannotBeUsedIsTriedAgainSoon() {
        assertThat(watch.isUsable()).isTrue();
        outlook = new RootKeyOutlook(false, "gone", null);
        assertThat(watch.look()).isEqualTo(Duration.ofMinutes(1));
        assertThat(watch.isUsable()).isFalse();
        outlook = RootKeyOutlook.SOUND;
        watch.look();
        assertThat(watch.isUsable()).isTrue();
    }

    /** Else nobody would renew a token any more. */
    @Test
    void itGoesOnLookingWhateverALookEndsWith() {
        outlook = null;
        assertThat(watch.look()).isEqualTo(Duration.ofMinutes(1));
        assertThat(watch.isUsable()).isFalse();
    }
}
