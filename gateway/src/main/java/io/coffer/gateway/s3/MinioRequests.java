package io.coffer.gateway.s3;

import io.coffer.gateway.error.RequestException;
import io.coffer.gateway.http.Exchange;
import io.coffer.gateway.http.ExchangeHandler;
import io.coffer.gateway.http.Headers;
import io.coffer.gateway.http.RequestHead;
import io.coffer.gateway.http.ResponseHead;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What scripts and tools that were made for MinIO ask at the S3 endpoint beside S3: how the store is, and MinIO's admin protocol, to which the
 * answer is that it isn't spoken. All other requests go on to S3, those to a bucket named {@code minio}, too: health is told to unsigned
 * requests alone, and the admin protocol signs for no region, which S3 refuses anyway. Thread-safe.
 */
public final class MinioRequests implements ExchangeHandler {
    private static final Logger LOG = LoggerFactory.getLogger(MinioRequests.class);

    private static final String PREFIX = "/minio/";
    private static final String ADMIN = "/minio/admin/";

    /** {@code KEY/DATE/REGION/s3/aws4_request} with nothing for the region. */
    private static final Pattern NO_REGION = Pattern.compile("Credential=[^,\\s]+/[0-9]{8}//s3/aws4_request");

    private final ExchangeHandler s3;
    private final RequestParser parser;
    private final RequestIds ids;
    private final Supplier<Optional<String>> readiness;

    /**
     * @param s3 what answers everything else
     * @param readiness why requests can't be served now; empty when they can
     */
    public MinioRequests(
            ExchangeHandler s3, S3Settings settings, RequestIds ids, Supplier<Optional<String>> readiness) {
        this.s3 = s3;
        this.parser = new RequestParser(settings.baseDomains());
        this.ids = ids;
        this.readiness = readiness;
    }

    @Override
    public void handle(Exchange exchange) {
        RequestHead head = exchange.head();
        if (!head.target().startsWith(PREFIX) || isOfHostBucket(head)) {
            s3.handle(exchange);
            return;
        }
        Optional<ResponseHead> health = health(head);
        if (health.isPresent()) {
            respond(exchange, health.get(), "");
        } else if (isAdmin(head)) {
            refuseAdmin(exchange);
        } else {
            s3.handle(exchange);
        }
    }

    /** Whether the host name tells the bucket, so that the whole path is a key. */
    private boolean isOfHostBucket(RequestHead head) {
        try {
            return parser.parse(head.method(), head.target(), head.headers()).hostBucket() != null;
        } catch (RequestException e) {
            // S3 refuses it in its own words.
            return true;
        }
    }

    private Optional<ResponseHead> health(RequestHead head) {
        boolean reads = head.method().equals("GET") || head.method().equals("HEAD");
        if (!reads || head.headers().contains("Authorization")) {
            return Optional.empty();
        }
        return switch (head.target()) {
            case "/minio/health/live" -> Optional.of(health(200));
            case "/minio/health/ready", "/minio/health/cluster", "/minio/health/cluster/read" ->
                Optional.of(health(readiness.get().isEmpty() ? 200 : 503));
            default -> Optional.empty();
        };
    }

    private static ResponseHead health(int status) {
        return new ResponseHead(status, Headers.of("Cache-Control", "no-store"));
    }

    private static boolean isAdmin(RequestHead head) {
        String authorization = head.headers().first("Authorization");
        return head.target().startsWith(ADMIN)
                && authorization != null
                && NO_REGION.matcher(authorization).find();
    }

    /** With a status that MinIO's clients don't repeat. */
    private void refuseAdmin(Exchange exchange) {
        String id = ids.nextId();
        String document = """
                {"Code":"NotImplemented","Message":"This is Coffer, which doesn't speak MinIO's admin protocol. Its own command is 'coffer admin'.",\
                "Resource":"/minio/admin","RequestId":"%s","HostId":""}""".formatted(id);
        Headers headers = Headers.of("x-amz-request-id", id, "Content-Type", "application/json");
        respond(exchange, new ResponseHead(501, headers), document);
    }

    private static void respond(Exchange exchange, ResponseHead head, String body) {
        ByteBuffer bytes = StandardCharsets.UTF_8.encode(body);
        try {
            if (exchange.head().method().equals("HEAD")) {
                exchange.respondHead(head, bytes.remaining());
            } else {
                exchange.respond(head, bytes);
            }
        } catch (IOException e) {
            LOG.debug("an answer to a client of MinIO broke off", e);
        }
    }
}
