package io.coffer.gateway.feature.acme;

import io.coffer.gateway.feature.acme.AcmeCertificate.PendingOrder;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the operator's program that creates and deletes the TXT records of DNS challenges. Thread-safe. */
final class DnsHook {
    private static final Logger LOG = LoggerFactory.getLogger(DnsHook.class);

    private static final int MAX_MESSAGE_BYTES = 200;

    /** A child of the program may keep its error output open. */
    private static final Duration MESSAGE_WAIT = Duration.ofSeconds(1);

    private final String program;
    private final Duration timeout;

    DnsHook(String program, Duration timeout) {
        this.program = program;
        this.timeout = timeout;
    }

    /** Returns when the record is visible. Does nothing for an HTTP challenge. */
    void publish(String name, PendingOrder order) throws IOException {
        run("present", name, order);
    }

    /** A record that stays behind does no harm, so a failure is only logged. */
    void withdraw(String name, PendingOrder order) {
        try {
            run("cleanup", name, order);
        } catch (IOException e) {
            LOG.warn("the challenge record of {} may remain: {}", name, e.getMessage());
        }
    }

    private void run(String action, String name, PendingOrder order) throws IOException {
        if (!order.dns() || order.answer().isEmpty()) {
            return;
        }
        String record = "_acme-challenge." + name.replace("*.", "") + ".";
        ProcessBuilder builder = new ProcessBuilder(program, action, record, order.answer())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        // These variables may hold the root keys of the store.
        builder.environment().keySet().removeIf(key -> key.startsWith("COFFER_") || key.startsWith("MINIO_"));
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new IOException("the DNS hook cannot be started: " + e.getMessage(), e);
        }
        try {
            process.getOutputStream().close();
            AtomicReference<String> message = new AtomicReference<>("");
            Thread reader = Thread.ofPlatform().daemon().name("dns-hook").start(() -> read(process, message));
            if (!process.waitFor(timeout)) {
                throw new IOException("the DNS hook has not ended within tls.acme.dns-hook-timeout");
            }
            if (process.exitValue() != 0) {
                reader.join(MESSAGE_WAIT);
                throw new IOException("the DNS hook has failed with status " + process.exitValue()
                        + (message.get().isEmpty() ? "" : ": " + message.get()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while the DNS hook was running");
        } finally {
            if (process.isAlive()) {
                List<ProcessHandle> children = process.descendants().toList();
                process.destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    /** Keeps the start of the error output, and drains the rest. */
    private static void read(Process process, AtomicReference<String> message) {
        try (InputStream errors = process.getErrorStream()) {
            message.set(new String(errors.readNBytes(MAX_MESSAGE_BYTES), StandardCharsets.UTF_8).strip());
            errors.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            LOG.debug("the output of the DNS hook broke off", e);
        }
    }
}
