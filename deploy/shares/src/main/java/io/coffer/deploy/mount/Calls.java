package io.coffer.deploy.mount;

import static io.coffer.gateway.api.files.FileException.translate;

import io.coffer.gateway.api.files.FileException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.exception.SdkException;

/** Makes S3 calls in the background. */
final class Calls {
    private Calls() {}

    static <T> CompletableFuture<T> start(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, Thread::startVirtualThread);
    }

    static <T> T result(CompletableFuture<T> call) throws FileException {
        return translate(() -> {
            try {
                return call.join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof SdkException failure ? failure : SdkException.create(e.getMessage(), e);
            }
        });
    }

    /** Limits the time of an upload, because writing to a frozen store has no timeout. */
    static AwsRequestOverrideConfiguration timeFor(long bytes) {
        return AwsRequestOverrideConfiguration.builder()
                .apiCallAttemptTimeout(Duration.ofSeconds(60 + 4 * (bytes >> 20)))
                .build();
    }
}
