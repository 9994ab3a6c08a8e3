package io.coffer.gateway.fuzz;

import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.coffer.common.suite.Fuzzer;
import io.coffer.common.suite.Mutant;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.common.unit.DataSize;
import io.coffer.common.unit.Durations;
import io.coffer.gateway.access.form.FormFuzzer;
import io.coffer.gateway.access.identity.SshKeys;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.EncryptionContext;
import io.coffer.gateway.core.header.HttpDate;
import io.coffer.gateway.core.http.server.HttpFuzzers;
import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import io.coffer.gateway.core.outbound.AnswerFuzzer;
import io.coffer.gateway.core.policy.IdentityPolicy;
import io.coffer.gateway.core.policy.MinioDialect;
import io.coffer.gateway.core.xml.DeleteRequest;
import io.coffer.gateway.feature.event.sender.TargetFuzzer;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Damaged inputs for single parsers: those that a damaged request rarely reaches, and those that take longer inputs. */
@Tag(Suite.FEATURES)
@Tag(Suite.CI)
final class ParsersSeededTest {
    private static final int LONG = 256 << 10;

    static final List<Fuzzer> FUZZERS = List.of(
            HttpFuzzers.REQUESTS,
            AnswerFuzzer.ANSWERS,
            FormFuzzer.POLICIES,
            TargetFuzzer.URLS,
            new Fuzzer(
                    "XML",
                    List.of("""
                            <?xml version="1.0" encoding="UTF-8"?><!-- a --><Delete xmlns="http://s3.amazonaws.com/doc/2006-03-01/">\
                            <Quiet a="b">true</Quiet><Object><Key>a&amp;&#x41;<![CDATA[b]]></Key></Object></Delete>"""),
                    LONG,
                    RequestException.class,
                    input -> DeleteRequest.parse(ByteBuffer.wrap(Fuzzer.bytes(input)))),
            new Fuzzer(
                    "JSON",
                    List.of(Scene.MANIFEST, "{\"a\":[1.5,null,true,\"\\u0041\"]}"),
                    LONG,
                    JsonException.class,
                    input -> {
                        JsonReader.tokens(Fuzzer.bytes(input));
                        JsonReader.tree(Fuzzer.bytes(input));
                        JsonReader.tree(Fuzzer.text(input));
                        JsonReader.read(Fuzzer.text(input));
                    }),
            new Fuzzer(
                    "policies",
                    List.of(Samples.IDENTITY_POLICY),
                    32 << 10,
                    RequestException.class,
                    input -> IdentityPolicy.parse(MinioDialect.translate(Fuzzer.text(input), 32 << 10), "name")),
            new Fuzzer(
                    "encryption contexts",
                    List.of("{\"a\":\"b\"}"),
                    16 << 10,
                    RequestException.class,
                    input -> EncryptionContext.parse(Base64.getEncoder().encodeToString(Fuzzer.bytes(input)))),
            new Fuzzer(
                    "SSH keys",
                    List.of(
                            Samples.SSH_KEY,
                            "---- BEGIN SSH2 PUBLIC KEY ----\nComment: a\\\nb\nAAAA\n---- END SSH2 PUBLIC KEY ----"),
                    16_000,
                    RequestException.class,
                    input -> SshKeys.parse(Fuzzer.text(input), 0)),
            new Fuzzer(
                    "dates",
                    List.of(
                            "Sun, 06 Nov 1994 08:49:37 +01:00",
                            "Sunday, 06-Nov-94 08:49:37 GMT",
                            "1994-11-06T08:49:37.000Z"),
                    32 << 10,
                    Fuzzer.Never.class,
                    HttpDate::parse),
            new Fuzzer("sizes", List.of("1.5 MiB"), 64 << 10, IllegalArgumentException.class, DataSize::parse),
            new Fuzzer("durations", List.of("1.5 h"), 64 << 10, IllegalArgumentException.class, Durations::parse),
            new Fuzzer(
                    "redaction",
                    List.of(
                            "/l0123456789abcdef-0123456789abcdef/k01234567-e1-a?X-Amz-Signature=a&\"token\" : \"b\" Bearer eyJabcdefghi.a AWS a:b"),
                    32 << 10,
                    Fuzzer.Never.class,
                    input -> Redaction.text(Redaction.links(input))));

    @Test
    void everyInputGetsAResultOrARefusal() {
        Seeds.simulate("ParsersSeededTest", 5, seed -> FUZZERS.forEach(fuzzer -> fuzzer.run(seed, 40)));
    }

    static Stream<Arguments> onceFailed() {
        return Stream.of(
                arguments("sizes", new Mutant("1.", "5", 65_000, " MiB")),
                arguments("durations", new Mutant("1.5", "0", 65_000, " h")),
                arguments("answers of webhooks", new Mutant("HTTP/1.0 200\n", "A: b\n", 13_000, "\n")),
                arguments("SSH keys", new Mutant("ssh-rsa AAAA", "a", 16_000, "\nb")),
                arguments("SSH keys", new Mutant("ssh-rsa AAAAa", " ", 16_000, "\nb")));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource
    void onceFailed(String fuzzer, Mutant input) {
        Fuzzer.named(fuzzer, FUZZERS).check(input);
    }
}
