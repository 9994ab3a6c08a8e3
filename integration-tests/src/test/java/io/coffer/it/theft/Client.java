package io.coffer.it.theft;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.cli.admin.InProcessAdmin;
import io.coffer.gateway.api.minio.BodyKey;
import io.coffer.it.store.RawRequest;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.SignedForm;
import io.coffer.it.store.Store;
import io.coffer.it.theft.Call.Api;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends calls to one site with one credential.
 *
 * @param token that of a session of STS, or of Keystone for Swift; empty for a permanent key
 * @param cookie that of the console, which takes the place of the key at the admin API; empty for none
 */
record Client(Site site, Store key, String token, String cookie) {
    private static final Pattern HEADER = Pattern.compile("([\\w-]+):(\\S+) ?");

    /** Sends the calls of some lines, which must get their answers, and returns the last answer. */
    RawResponse run(Api api, String lines) {
        List<RawResponse> answers = new ArrayList<>();
        for (Call call : Call.parse(api, lines)) {
            answers.add(send(call));
            assertThat(outcome(answers.getLast()))
                    .as("%s: %s: %s", site.name, call, answers.getLast().text())
                    .isIn(call.answers());
        }
        return answers.getLast();
    }

    JsonNode get(String route) {
        return JsonMapper.shared().readTree(run(Api.ADMIN, "ok GET " + route).body());
    }

    List<JsonNode> list(String route) {
        return get(route).path("items").valueStream().toList();
    }

    RawResponse send(Api api, String line) {
        return send(Call.parse(api, "ok " + line).getFirst());
    }

    RawResponse send(Call call) {
        String target = site.fill(call.target());
        String rest = site.fill(call.rest()).replace('\'', '"');
        RawResponse answer = switch (call.api()) {
            case ADMIN -> admin(call.method(), target).body(rest).send();
            case IAM -> query("iam", "Version=2010-05-08&Action=" + target + "&" + rest);
            case MINIO ->
                signed(key.request(call.method(), "/minio/admin/v3/" + target))
                        .body(minioBody(rest))
                        .send();
            case S3 -> s3(call.method(), target, rest);
            case SWIFT -> swift(call.method(), target, rest);
        };
        for (String capture : call.captures()) {
            String[] names = capture.split("=", 2);
            site.set(names[0], field(answer, names[1]).orElse("none"));
        }
        return answer;
    }

    /** The answer in the words of {@link Call#answers}. A caller with too many requests is also told that its call needs approval. */
    static String outcome(RawResponse answer) {
        // A bulk deletion of Swift has its failures in the body.
        if (answer.text().contains("403 Forbidden")) {
            return "403";
        }
        if (answer.status() < 300 && answer.code().isEmpty()) {
            return Call.OK;
        }
        String code = field(answer, "Code").or(() -> field(answer, "code")).orElse(Integer.toString(answer.status()));
        return code.equals("ApprovalRequired") || answer.text().contains("This call needs approval, and too many")
                ? Call.ASKS
                : code;
    }

    /** A header, an element or a member of JSON. */
    static Optional<String> field(RawResponse answer, String name) {
        return Optional.ofNullable(answer.element(name))
                .or(() -> Optional.ofNullable(answer.header(name)))
                .or(() -> Pattern.compile('"' + name + "\":\\[?\"([^\"]*)")
                        .matcher(answer.text())
                        .results()
                        .map(found -> found.group(1))
                        .findFirst());
    }

    /** Passes the second factor at STS. */
    Client session(String device, String code) {
        RawResponse answer = askForSession(device, code);
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        Client session = site.client(
                field(answer, "AccessKeyId").orElseThrow(),
                field(answer, "SecretAccessKey").orElseThrow());
        return new Client(site, session.key, field(answer, "SessionToken").orElseThrow(), "");
    }

    RawResponse askForSession(String device, String code) {
        return query(
                "sts",
                "Version=2011-06-15&Action=GetSessionToken&SerialNumber=" + site.fill(device) + "&TokenCode=" + code);
    }

    /** Adds the session of a browser. */
    Client signIn(String document) {
        String set = field(run(Api.ADMIN, "ok POST session " + document), "Set-Cookie")
                .orElseThrow();
        return new Client(site, key, token, set.split(";", 2)[0]);
    }

    /** Runs {@code coffer admin}, which must succeed. */
    String command(String words) throws IOException {
        return InProcessAdmin.run(environment(), site.fill(words).split(" "));
    }

    /** The variables that give this credential to {@code coffer admin} and to {@code aws}. */
    Map<String, String> environment() {
        return Map.of(
                "COFFER_ADMIN",
                key.adminEndpoint().toString(),
                "COFFER_ACCESS_KEY",
                key.accessKey(),
                "COFFER_SECRET_KEY",
                key.secretKey(),
                "COFFER_SESSION_TOKEN",
                token,
                "AWS_ACCESS_KEY_ID",
                key.accessKey(),
                "AWS_SECRET_ACCESS_KEY",
                key.secretKey(),
                "AWS_DEFAULT_REGION",
                "us-east-1",
                "AWS_EC2_METADATA_DISABLED",
                "true");
    }

    private RawRequest admin(String method, String route) {
        RawRequest request = key.admin(method, "/v1/" + route);
        if (method.equals("POST") && route.matches("session(/openid)?")) {
            return request.anonymous().header("X-Coffer-Session", "cookie");
        }
        return cookie.isEmpty()
                ? signed(request)
                : request.anonymous().header("X-Coffer-Session", "cookie").header("Cookie", cookie);
    }

    private RawResponse query(String service, String parameters) {
        return signed(key.request("POST", "/"))
                .service(service)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .body(URLEncoder.encode(parameters, StandardCharsets.UTF_8)
                        .replace("%26", "&")
                        .replace("%3D", "="))
                .send();
    }

    private byte[] minioBody(String text) {
        byte[] plain = text.replaceFirst("^sealed ", "").getBytes(StandardCharsets.UTF_8);
        Random random = new Random();
        return text.startsWith("sealed ")
                ? BodyKey.create(BodyKey.Algorithm.PBKDF2_AES, key.secretKey(), random)
                        .seal(plain, random)
                : plain;
    }

    private RawResponse s3(String method, String target, String rest) {
        if (rest.startsWith("form ")) {
            SignedForm form = key.form(target.substring(1), rest.substring("form ".length()));
            return (token.isEmpty() ? form : form.field("x-amz-security-token", token)).send();
        }
        RawRequest request = signed(key.request(method, target));
        return rest.equals("replica")
                ? request.body(site.objects.replicaWithoutHold(site.fill("$owner")))
                        .send()
                : complete(request, rest);
    }

    private RawResponse swift(String method, String target, String rest) {
        if (!token.isEmpty()) {
            return complete(
                    site.swift
                            .request(method, "/v1/AUTH_root" + target)
                            .anonymous()
                            .header("X-Auth-Token", token),
                    rest);
        }
        RawResponse login = site.swift
                .request("GET", "/auth/v1.0")
                .anonymous()
                .header("X-Auth-User", key.accessKey())
                .header("X-Auth-Key", key.secretKey())
                .send();
        if (login.status() != 200) {
            return login;
        }
        String account = URI.create(field(login, "X-Storage-Url").orElseThrow()).getPath();
        return complete(
                site.swift
                        .request(method, account + target)
                        .anonymous()
                        .header("X-Auth-Token", field(login, "X-Auth-Token").orElseThrow()),
                rest);
    }

    private static RawResponse complete(RawRequest request, String rest) {
        Matcher header = HEADER.matcher(rest);
        if (header.lookingAt()) {
            return complete(request.header(header.group(1), header.group(2)), rest.substring(header.end()));
        }
        return (rest.isEmpty() ? request : request.document(rest)).send();
    }

    private RawRequest signed(RawRequest request) {
        return token.isEmpty() ? request : request.header("x-amz-security-token", token);
    }
}
