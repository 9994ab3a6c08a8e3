package io.coffer.deploy.backup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttribute;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Keeps the document of an error with its exception. The SDK drops the elements that say where a bucket is. Thread-safe. */
final class ErrorDocuments implements ExecutionInterceptor {
    private static final ExecutionAttribute<SdkBytes> DOCUMENT = new ExecutionAttribute<>("CofferErrorDocument");
    private static final int MAX_BYTES = 64 << 10;

    /** The text of an element; empty if there is none, as in the error page of a proxy. */
    static String element(S3Exception refusal, String name) {
        SdkBytes document = refusal.awsErrorDetails().rawResponse();
        Matcher found = Pattern.compile("<" + name + ">([^<]*)<")
                .matcher(document == null ? "" : document.asString(StandardCharsets.ISO_8859_1));
        return found.find() ? found.group(1) : "";
    }

    @Override
    public Optional<InputStream> modifyHttpResponseContent(
            Context.ModifyHttpResponse context, ExecutionAttributes attributes) {
        if (context.httpResponse().isSuccessful() || context.responseBody().isEmpty()) {
            return context.responseBody();
        }
        try (InputStream body = context.responseBody().get()) {
            byte[] document = body.readNBytes(MAX_BYTES);
            attributes.putAttribute(DOCUMENT, SdkBytes.fromByteArray(document));
            return Optional.of(new ByteArrayInputStream(document));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Throwable modifyException(Context.FailedExecution context, ExecutionAttributes attributes) {
        return context.exception() instanceof S3Exception refusal
                ? refusal.toBuilder()
                        .awsErrorDetails(refusal.awsErrorDetails().toBuilder()
                                .rawResponse(attributes.getAttribute(DOCUMENT))
                                .build())
                        .build()
                : context.exception();
    }
}
