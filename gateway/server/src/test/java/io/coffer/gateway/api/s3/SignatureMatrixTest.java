package io.coffer.gateway.api.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.CatalogFixture;
import io.coffer.gateway.access.auth.AuthFixture;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.SignedLinks;
import io.coffer.gateway.access.auth.V2Signing;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Header;
import io.coffer.gateway.core.http.Headers;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Every route by every form of authentication with every corruption: refused, and the operation never reached. Each good request
 * passes first, so that the refusals are known to come from the corruption.
 */
final class SignatureMatrixTest {
    /** A request that an operation's route matches. */
    private record Way(OperationSpec spec, String target, List<String> headers) {
        static Way to(OperationSpec spec) {
            Route route = spec.route();
            TreeMap<String, String> query = new TreeMap<>();
            route.subresources()
                    .forEach(name -> query.put(
                            name,
                            switch (name) {
                                case "uploadId" -> "u";
                                case "events" -> "s3:ObjectCreated:*";
                                default -> "";
                            }));
            route.queryValues().forEach((name, value) -> query.put(name, value.isEmpty() ? "1" : value));
            String path = switch (route.kind()) {
                case SERVICE -> "/";
                case BUCKET -> "/mine";
                case OBJECT -> "/mine/a/b%20c";
                case CONTROL -> "/v20180820/tags/arn%3Aaws%3As3%3A%3A%3Amine";
            };
            String parameters = query.entrySet().stream()
                    .map(parameter -> parameter.getValue().isEmpty()
                            ? parameter.getKey()
                            : parameter.getKey() + '=' + parameter.getValue())
                    .collect(Collectors.joining("&"));
            List<String> headers = new ArrayList<>(List.of("x-amz-meta-a", "b"));
            if (route.kind() == Route.Kind.CONTROL) {
                headers.addAll(List.of("x-amz-account-id", "000000000001"));
            }
            route.headers().forEach(name -> headers.addAll(List.of(name, "/mine/b")));
            return new Way(spec, parameters.isEmpty() ? path : path + '?' + parameters, headers);
        }

        String name() {
            return spec.name();
        }

        String method() {
            return spec.route().method();
        }
    }

    /** Only their descriptions are wanted; spies stand in for them. A browser's form signs itself in fields, which is tried elsewhere. */
    private static final List<Way> WAYS = CatalogFixture.CATALOG.operations().stream()
            .map(Operation::spec)
            .filter(spec -> !spec.name().equals("PostObject"))
            .map(Way::to)
            .toList();

    /** A form of authentication: signs a way's request. */
    private enum Form {
        V4_HASH("e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"),
        V4_UNSIGNED(RequestSigner.UNSIGNED_PAYLOAD),
        V4_CHUNKS("STREAMING-AWS4-HMAC-SHA256-PAYLOAD"),
        V4_CHUNKS_TRAILER("STREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER"),
        V4_UNSIGNED_TRAILER("STREAMING-UNSIGNED-PAYLOAD-TRAILER"),
        V4_LINK(""),
        V2_HEADER(""),
        V2_LINK("");

        private final String payload;

        Form(String payload) {
            this.payload = payload;
        }

        boolean isStreaming() {
            return payload.startsWith("STREAMING");
        }

        Signed sign(Way way) {
            List<String> lines = new ArrayList<>(List.of("Host", "localhost:9000"));
            lines.addAll(way.headers);
            if (isStreaming()) {
                lines.addAll(List.of("x-amz-decoded-content-length", "0"));
            }
            if (payload.endsWith("TRAILER")) {
                lines.addAll(List.of("x-amz-trailer", "x-amz-checksum-crc32"));
            }
            if (this == V2_HEADER) {
                lines.addAll(List.of("x-amz-date", "20130524T000000Z"));
            }
            Headers headers = Headers.of(lines.toArray(String[]::new));
            var request = PipelineFixture.toSign(way.method(), way.target, headers);
            return switch (this) {
                case V4_LINK ->
                    new Signed(way.method(), way.target, headers)
                            .withQuery(SignedLinks.presign(PipelineFixture.mine(), request, 60, PipelineFixture.NOW));
                case V2_HEADER ->
                    new Signed(
                            way.method(),
                            way.target,
                            new Headers.Builder()
                                    .addAll(headers)
                                    .add("Authorization", V2Signing.authorization(request))
                                    .build());
                case V2_LINK ->
                    new Signed(way.method(), way.target, headers)
                            .withQuery(V2Signing.link(request, PipelineFixture.NOW / 1000 + 60));
                default ->
                    new Signed(
                            way.method(),
                            way.target,
                            PipelineFixture.mine()
                                    .sign(request, payload, PipelineFixture.NOW)
                                    .headers());
            };
        }
    }

    /** A signed request, before it is sent. */
    private record Signed(String method, String target, Headers headers) {
        Signed withQuery(QueryParameters query) {
            int question = target.indexOf('?');
            String path = question < 0 ? target : target.substring(0, question);
            return new Signed(method, path + '?' + RequestSigner.encode(query), headers);
        }

        Signed withHeader(String name, UnaryOperator<String> change) {
            Headers.Builder changed = new Headers.Builder();
            for (Header line : headers) {
                changed.add(
                        line.name(), line.name().equalsIgnoreCase(name) ? change.apply(line.value()) : line.value());
            }
            return new Signed(method, target, changed.build());
        }

        /** Changes what follows the marker in the Authorization header or in the query. */
        Signed withMarked(String marker, UnaryOperator<String> change) {
            UnaryOperator<String> after = text -> {
                int at = text.indexOf(marker);
                return at < 0
                        ? text
                        : text.substring(0, at + marker.length()) + change.apply(text.substring(at + marker.length()));
            };
            return new Signed(method, after.apply(target), headers).withHeader("Authorization", after);
        }

        FakeExchange exchange() {
            return new FakeExchange(method, target, headers, new byte[0]);
        }
    }

    /** A way to spoil a signed request; some need a form. */
    private enum Corruption {
        SIGNATURE_CHANGED {
            @Override
            Signed spoil(Signed good, Form form) {
                return switch (form) {
                    case V2_HEADER -> good.withMarked(AuthFixture.ACCESS_KEY + ":", s -> flip(s));
                    case V2_LINK -> good.withMarked("&Signature=", s -> flip(s));
                    default -> good.withMarked("Signature=", s -> flip(s));
                };
            }
        },
        KEY_UNKNOWN {
            @Override
            Signed spoil(Signed good, Form form) {
                return good.withMarked("AKIA", s -> flip(s));
            }
        },
        KEY_OF_ANOTHER {
            @Override
            Signed spoil(Signed good, Form form) {
                UnaryOperator<String> other = text -> text.replace(AuthFixture.ACCESS_KEY, PipelineFixture.OTHER_KEY);
                return new Signed(good.method, other.apply(good.target), good.headers)
                        .withHeader("Authorization", other);
            }
        },
        METHOD_CHANGED {
            @Override
            Signed spoil(Signed good, Form form) {
                return new Signed(good.method.equals("PUT") ? "GET" : "PUT", good.target, good.headers);
            }
        },
        PATH_CHANGED {
            @Override
            Signed spoil(Signed good, Form form) {
                int question = good.target.indexOf('?');
                int end = question < 0 ? good.target.length() : question;
                return new Signed(
                        good.method, good.target.substring(0, end) + "x" + good.target.substring(end), good.headers);
            }
        },
        SUBRESOURCE_ADDED {
            @Override
            Signed spoil(Signed good, Form form) {
                return new Signed(
                        good.method,
                        good.target + (good.target.indexOf('?') < 0 ? "?" : "&") + "torrent",
                        good.headers);
            }
        },
        AMAZON_HEADER_ADDED {
            @Override
            Signed spoil(Signed good, Form form) {
                return new Signed(
                        good.method,
                        good.target,
                        new Headers.Builder()
                                .addAll(good.headers)
                                .add("x-amz-acl", "public-read")
                                .build());
            }
        },
        PAYLOAD_CHANGED {
            @Override
            Signed spoil(Signed good, Form form) {
                return good.withHeader(
                        "x-amz-content-sha256",
                        s -> s.equals(RequestSigner.UNSIGNED_PAYLOAD)
                                ? "STREAMING-UNSIGNED-PAYLOAD-TRAILER"
                                : RequestSigner.UNSIGNED_PAYLOAD);
            }

            @Override
            boolean appliesTo(Form form) {
                return !form.payload.isEmpty();
            }
        },
        SIGNATURE_DROPPED {
            @Override
            Signed spoil(Signed good, Form form) {
                Headers.Builder kept = new Headers.Builder();
                for (Header line : good.headers) {
                    if (!line.name().equalsIgnoreCase("Authorization")) {
                        kept.add(line.name(), line.value());
                    }
                }
                return new Signed(
                        good.method,
                        good.target.replaceAll("[?&](X-Amz-|Signature|AWSAccessKeyId|Expires)[^&]*", ""),
                        kept.build());
            }

            @Override
            boolean appliesTo(Form form) {
                // Without a key there is nothing to verify signed chunks with: that is 400, see RefusedSignaturesTest.
                return !form.payload.startsWith("STREAMING-AWS4");
            }
        };

        abstract Signed spoil(Signed good, Form form);

        boolean appliesTo(Form form) {
            return true;
        }

        private static String flip(String text) {
            return (text.charAt(0) == 'A' ? 'B' : 'A') + text.substring(1);
        }
    }

    @AutoClose
    private final PipelineFixture fixture = new PipelineFixture();

    private final List<PipelineFixture.Spy> spies =
            WAYS.stream().map(way -> new PipelineFixture.Spy(way.spec)).toList();
    private final S3Service service = fixture.service(spies);

    private long reached() {
        return spies.stream().mapToLong(spy -> spy.requests.size()).sum();
    }

    @Test
    void aGoodRequestOfEveryFormReachesItsOperation() {
        for (int i = 0; i < WAYS.size(); i++) {
            for (Form form : Form.values()) {
                if (form.isStreaming() && WAYS.get(i).spec.body() == BodyPolicy.NONE) {
                    // Their empty body lacks its last chunk; bodies are ObjectBodies' test.
                    continue;
                }
                FakeExchange exchange = form.sign(WAYS.get(i)).exchange();
                service.handle(exchange);
                assertThat(exchange.status())
                        .as("%s by %s: %s", WAYS.get(i).name(), form, exchange.text())
                        .isEqualTo(200);
                assertThat(spies.get(i).requests).hasSize(1);
                spies.get(i).requests.clear();
            }
        }
    }

    @Test
    void noCorruptedRequestReachesAnything() {
        int tried = 0;
        for (Way way : WAYS) {
            for (Form form : Form.values()) {
                for (Corruption corruption : Corruption.values()) {
                    if (!corruption.appliesTo(form)) {
                        continue;
                    }
                    Signed good = form.sign(way);
                    Signed bad = corruption.spoil(good, form);
                    assertThat(bad).as("%s changes something", corruption).isNotEqualTo(good);
                    FakeExchange exchange = bad.exchange();
                    service.handle(exchange);
                    assertThat(exchange.status())
                            .as("%s by %s with %s: %s", way.name(), form, corruption, exchange.text())
                            .isEqualTo(403);
                    assertThat(reached()).isZero();
                    assertThat(exchange.bodyRead()).isFalse();
                    tried++;
                }
            }
        }
        assertThat(WAYS).hasSizeGreaterThan(30);
        assertThat(tried).isGreaterThan(WAYS.size() * Form.values().length * 7);
    }

    @Test
    void nobodyIsAnybody() {
        for (Way way : WAYS) {
            FakeExchange exchange = new FakeExchange(
                    way.method(),
                    way.target,
                    Headers.of(Stream.concat(Stream.of("Host", "h"), way.headers.stream())
                            .toArray(String[]::new)),
                    new byte[0]);
            service.handle(exchange);
            assertThat(exchange.status()).as(way.name()).isEqualTo(403);
        }
        assertThat(reached()).isZero();
    }
}
