package io.coffer.gateway.api.minio;

import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.RequestParser;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.Hosts;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.RequestHead;
import io.coffer.gateway.core.http.ResponseHead;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Picks out of the requests at the S3 address those for MinIO's health routes and for its admin protocol. All others go on to S3, also those
 * to a bucket named {@code minio}: only unsigned requests are told the health, and a call of the admin protocol has a signature that S3
 * would not obey. It names no region, or its signer has no such bucket to address. Thread-safe.
 */
public final class MinioRequests implements ExchangeHandler {
    private static final Logger LOG = LoggerFactory.getLogger(MinioRequests.class);

    private static final String PREFIX = "/minio/";

    /** {@code KEY/DATE/REGION/s3/aws4_request} with nothing for the region. */
    private static final Pattern NO_REGION = Pattern.compile("Credential=[^,\\s]+/[0-9]{8}//s3/aws4_request");

    private final ExchangeHandler s3;
    private final RequestParser parser;
    private final ExchangeHandler admin;
    private final Predicate<Request> ofNoBucket;
    private final Supplier<Optional<String>> readiness;

    /**
     * @param s3 what answers everything else
     * @param ofNoBucket whether a request has a valid signature with a region, and its signer can address no bucket named {@code minio}
     * @param readiness why requests can't be served now; empty when they can
     */
    public MinioRequests(
            ExchangeHandler s3,
            ExchangeHandler admin,
            Predicate<Request> ofNoBucket,
            Hosts hosts,
            Supplier<Optional<String>> readiness) {
        this.s3 = s3;
        this.parser = new RequestParser(hosts);
        this.admin = admin;
        this.ofNoBucket = ofNoBucket;
        this.readiness = readiness;
    }

    @Override
    public void handle(Exchange exchange) {
        RequestHead head = exchange.head();
        Request request = head.target().startsWith(PREFIX) ? inPathStyle(head) : null;
        if (request == null) {
            s3.handle(exchange);
            return;
        }
        Optional<ResponseHead> health = health(head);
        if (health.isPresent()) {
            respond(exchange, health.get());
        } else if (head.target().startsWith(MinioAdmin.PREFIX) && (lacksRegion(request) || ofNoBucket.test(request))) {
            admin.handle(exchange);
        } else {
            s3.handle(exchange);
        }
    }

    /** Null if the host name tells the bucket, so that the whole path is a key. */
    private @Nullable Request inPathStyle(RequestHead head) {
        try {
            Request request = parser.parse(head.method(), head.target(), head.headers());
            return request.hostBucket() == null ? request : null;
        } catch (RequestException e) {
            // S3 refuses it in its own words.
            return null;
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

    static boolean lacksRegion(Request request) {
        String authorization = request.headers().first("Authorization");
        return authorization != null && NO_REGION.matcher(authorization).find();
    }

    private static void respond(Exchange exchange, ResponseHead head) {
        try {
            if (exchange.head().method().equals("HEAD")) {
                exchange.respondHead(head, 0);
            } else {
                exchange.respond(head, ByteBuffer.allocate(0));
            }
        } catch (IOException e) {
            LOG.debug("an answer to a client of MinIO broke off", e);
        }
    }
}
