package io.coffer.common.io;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Open resources, which are closed in reverse order. Not thread-safe. */
public final class CloseStack implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CloseStack.class);

    private final Deque<AutoCloseable> parts = new ArrayDeque<>();

    public <T extends AutoCloseable> T add(T part) {
        parts.push(part);
        return part;
    }

    /** Leaves the closing of a resource to the caller. */
    public void remove(AutoCloseable part) {
        parts.remove(part);
    }

    /** Closes all resources, and logs their failures. */
    @Override
    public void close() {
        closeEach((part, e) ->
                LOG.warn("{} did not close cleanly", part.getClass().getSimpleName(), e));
    }

    /** Closes all resources, and then throws the first failure. An unchecked exception is thrown at once, because its resource may still use the others. */
    public void closeOrThrow() throws IOException {
        List<IOException> failures = new ArrayList<>();
        closeEach((_, e) -> {
            if (e instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            failures.add(e instanceof IOException io ? io : new IOException(e));
        });
        if (!failures.isEmpty()) {
            IOException first = failures.removeFirst();
            failures.forEach(first::addSuppressed);
            throw first;
        }
    }

    /** Like {@link #closeOrThrow}, but adds the failure to the one that has ended the opening. */
    public void closeAfter(Exception cause) {
        try {
            closeOrThrow();
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    private void closeEach(BiConsumer<AutoCloseable, Exception> onFailure) {
        while (!parts.isEmpty()) {
            AutoCloseable last = parts.pop();
            try {
                last.close();
            } catch (Exception e) {
                onFailure.accept(last, e);
            }
        }
    }
}
