package io.coffer.gateway.api.swift;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.account.Account;
import io.coffer.common.seal.Hmacs;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.server.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;

/** Swift's API of a gateway in memory, with the accounts {@code team} and {@code other}. */
abstract class SwiftFixture {
    @AutoClose
    final MemoryGateways store = new MemoryGateways();

    MemoryGateways.Client s3;
    Sender team;
    Sender other;
    Sender visitor;

    @BeforeEach
    void start() throws Exception {
        store.gateway = store.newGateway();
        store.gateway
                .addresses()
                .servesSwiftAt(
                        new HttpServer.Port(new InetSocketAddress(InetAddress.getLoopbackAddress(), 8080), false), "");
        s3 = store.newAccount("team");
        team = signIn(s3.account, "");
        other = signIn(store.newAccount("other").account, "");
        visitor = new Sender("", team.path);
    }

    /** @param policy that limits the new key of the account's root; empty for none */
    AccessKeys.Issued newKey(Account account, String policy) throws RequestException {
        return store.gateway
                .identities()
                .keys()
                .create(
                        Caller.GATEWAY,
                        account.id(),
                        "",
                        new AccessKeys.Wanted("", "", "", "", policy.replace('\'', '"'), 0, true));
    }

    Sender signIn(Account account, String policy) throws RequestException {
        return signIn(newKey(account, policy));
    }

    Sender signIn(AccessKeys.Issued key) {
        return signIn(key.key().accessKey(), key.secret());
    }

    Sender signIn(String user, String key) {
        Headers answer = new Sender("", "")
                .expect(200, "GET", "/auth/v1.0", "", "X-Auth-User", user, "X-Auth-Key", key)
                .headers();
        return new Sender(
                answer.first("X-Auth-Token"), answer.first("X-Storage-Url").replace("http://swift.test:8080", ""));
    }

    /** A client whose targets begin with the path of an account. */
    final class Sender {
        final String token;
        final String path;

        Sender(String token, String path) {
            this.token = token;
            this.path = path;
        }

        Sender at(Sender owner) {
            return new Sender(token, owner.path);
        }

        FakeExchange expect(int status, String method, String target, String body, String... headers) {
            Headers all = new Headers.Builder()
                    .add("Host", "swift.test")
                    .addIfPresent("X-Auth-Token", token.isEmpty() ? null : token)
                    .addAll(Headers.of(headers))
                    .build();
            FakeExchange exchange = new FakeExchange(method, path + target, all, Texts.utf8(body));
            store.gateway.swift().handle(exchange);
            assertThat(exchange.status())
                    .as("%s %s: %s", method, target, exchange.text())
                    .isEqualTo(status);
            return exchange;
        }

        void put(String target, String body, String... headers) {
            expect(201, "PUT", target, body, headers);
        }

        String get(String target, String... headers) {
            FakeExchange answer = expect(200, "GET", target, "", headers);
            assertThat(answer.finished()).isTrue();
            return answer.text();
        }

        String header(String target, String name) {
            return expect(target.lastIndexOf('/') > 0 ? 200 : 204, "HEAD", target, "")
                    .headers()
                    .first(name);
        }
    }

    /** The target of a temporary link that lasts a minute. */
    String link(Sender owner, String method, String object, String key) {
        long expires = store.now() / 1000 + 60;
        byte[] signature = Hmacs.sign(
                "HmacSHA256", Texts.utf8(key), Texts.utf8(method + "\n" + expires + "\n" + owner.path + object));
        return object + "?temp_url_sig=" + HexFormat.of().formatHex(signature) + "&temp_url_expires=" + expires;
    }
}
