package io.coffer.gateway.store.kms;

import io.coffer.common.cache.BoundedCache;
import io.coffer.common.time.Ticker;
import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.payload.DataSeal;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The master keys that this process has unwrapped. Each is unwrapped by a thread of its own, which may have to ask Vault. Requests wait for
 * that thread, each with its own timeout. Thread-safe.
 */
final class OpenKeys {
    private static final Logger LOG = LoggerFactory.getLogger(OpenKeys.class);

    /** How long a request waits for a key. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** The wait after a failure. It is short, because waiting requests occupy the places of requests that need no key. */
    private static final Duration LITTLE_PATIENCE = Duration.ofMillis(250);

    /** The pause between a failure and the next attempt. Requests are refused at once meanwhile. */
    private static final Duration REST = Duration.ofSeconds(1);

    /** An evicted key is unwrapped again. */
    private final BoundedCache<DataSeal.Wrapper, Question> questions =
            BoundedCache.of(HeapShare.UNWRAPPED_KEYS.bytes(), 300);

    private final Ticker ticker;

    /** Unwraps a key, locally or in Vault. */
    @FunctionalInterface
    interface Unwrapping {
        byte[] unwrap() throws IOException, GeneralSecurityException;
    }

    /** A pending request for a key, and its answer once it has arrived. */
    private static final class Question {
        final CompletableFuture<byte[]> answer = new CompletableFuture<>();
        final Duration patience;
        volatile long endNanos;

        Question(Duration patience) {
            this.patience = patience;
        }
    }

    OpenKeys(Ticker ticker) {
        this.ticker = ticker;
    }

    /** Fails with ServiceUnavailable if the key cannot be unwrapped now. */
    byte[] get(DataSeal.Wrapper name, Unwrapping how) throws RequestException {
        Question question = questions.get(name);
        if (question == null || isToBeRepeated(question)) {
            question = askOnce(name, how);
        }
        try {
            return question.answer.get(question.patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
        }
    }

    private synchronized Question askOnce(DataSeal.Wrapper name, Unwrapping how) {
        Question question = questions.get(name);
        if (question == null || isToBeRepeated(question)) {
            question = ask(name, how, question != null);
            questions.put(name, question);
        }
        return question;
    }

    private boolean isToBeRepeated(Question question) {
        return question.answer.isCompletedExceptionally() && ticker.nanos() - question.endNanos >= REST.toNanos();
    }

    private Question ask(DataSeal.Wrapper name, Unwrapping how, boolean again) {
        Question question = new Question(again ? LITTLE_PATIENCE : PATIENCE);
        Thread.ofVirtual().name("unwrap a key").start(() -> {
            try {
                question.answer.complete(how.unwrap());
            } catch (Throwable e) { // an answer that never comes would never be asked for again
                LOG.error("key {} of the key store can't be used: {}", name.id(), e.getMessage());
                question.endNanos = ticker.nanos();
                question.answer.completeExceptionally(e);
            }
        });
        return question;
    }
}
