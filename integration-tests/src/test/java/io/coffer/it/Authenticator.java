package io.coffer.it;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.awaitility.Awaitility;

/** A device for one-time codes, played by {@code oathtool}. */
public final class Authenticator {
    private static final int STEP_SECONDS = 30;

    private final String seed;
    private long lastStep;

    /** @param seed in Base32 */
    public Authenticator(String seed) {
        this.seed = seed;
    }

    /** Returns a code that it has not returned before. It waits until a server would accept that code. */
    public String next() {
        lastStep = Math.max(lastStep + 1, step());
        Awaitility.await("the next code").until(() -> lastStep <= step() + 1);
        return at(Instant.ofEpochSecond(lastStep * STEP_SECONDS));
    }

    public String at(Instant time) {
        ProcessBuilder command =
                new ProcessBuilder("oathtool", "--totp", "--base32", "--now=@" + time.getEpochSecond(), seed);
        try (InputStream output = command.start().getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long step() {
        return Instant.now().getEpochSecond() / STEP_SECONDS;
    }
}
