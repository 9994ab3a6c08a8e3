package io.coffer.gateway.api.sftp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.access.federation.FakeDirectory;
import io.coffer.gateway.access.federation.FederationSettings;
import io.coffer.gateway.access.federation.KeystoneSettings;
import io.coffer.gateway.access.federation.Sources;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Entities;
import io.coffer.gateway.access.identity.SshKeys;
import io.coffer.gateway.api.bridge.S3Bridge;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.sender.Identity;
import java.net.InetAddress;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A tenant has made the account example.com, with a user ann that has the public key of somebody else. */
final class SftpLoginsTest {
    private static final String ANN = "ann@example.com";

    @AutoClose
    private final MemoryGateways store = new MemoryGateways();

    @AutoClose
    private final FakeDirectory directory = new FakeDirectory("127.0.0.1", true);

    private final Account root = new Account(new AccountId("000000000001"), "f".repeat(64), "root", "", true, true, 0);
    private final String key;
    private Account tenants;

    SftpLoginsTest() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        key = SshKeys.textOf(generator.generateKeyPair().getPublic());
    }

    @BeforeEach
    void takeTheName() throws Exception {
        store.metadata.given().account(root);
        tenants = store.newAccount("example.com").account;
        addUser(tenants, "ann");
    }

    private void addUser(Account account, String name) throws RequestException {
        Entities entities = store.gateway.identities().entities();
        User user = entities.create(Caller.GATEWAY, new User(entities.newInfo(EntityKind.USER, account.id(), name)));
        entities.change(Caller.GATEWAY, user, stored -> SshKeys.add(stored, SshKeys.parse(key, store.now())));
    }

    private void useTheDirectory() throws Exception {
        store.newAccount("staff");
        configureTheDirectory();
    }

    private void configureTheDirectory() throws Exception {
        store.sources = Sources.load(
                new FederationSettings(
                        directory.settings("staff"),
                        List.of(),
                        new FederationSettings.Certificates(),
                        new KeystoneSettings(),
                        ""),
                _ -> new byte[0]);
        store.gateway = store.newGateway();
    }

    private String byKey(String name) throws RequestException {
        return accountOf(store.gateway.sftp().logins().withKey(name, key));
    }

    private String byPassword(String name, String password) throws RequestException {
        return accountOf(store.gateway.sftp().logins().withPassword(InetAddress.getLoopbackAddress(), name, password));
    }

    private static String accountOf(S3Bridge.Proof proof) throws RequestException {
        return ((Identity.Signed) proof.check()).account().name();
    }

    @Test
    void aUserOfTheRootAccountComesFirstAndAnIdIsNeverAmbiguous() throws Exception {
        assertThat(byKey(ANN)).isEqualTo("example.com");

        addUser(root, ANN);
        addUser(root, "ann@" + tenants.id());

        assertThat(byKey(ANN)).isEqualTo("root");
        assertThat(byKey(ANN + "@root")).isEqualTo("root");
        assertThat(byKey("ann@" + tenants.id())).isEqualTo("example.com");
    }

    @Test
    void whiteSpaceAroundASecretKeyDoesNotCount() throws Exception {
        store.gateway
                .identities()
                .keys()
                .create(
                        Caller.GATEWAY,
                        tenants.id(),
                        "",
                        new AccessKeys.Wanted("scanner", "the secret ", "", "", "", 0, true));

        for (String given : List.of("the secret ", "the secret", " the secret\n")) {
            assertThat(byPassword("scanner", given)).isEqualTo("example.com");
        }
        assertThatThrownBy(() -> byPassword("scanner", "thesecret")).isInstanceOf(RequestException.class);
    }

    @Test
    void neitherAnAccountNorAKeyHidesAPersonOfTheDirectory() throws Exception {
        useTheDirectory();
        assertThat(byKey(ANN)).isEqualTo("example.com");
        for (String id : List.of(ANN, "scanner")) {
            store.gateway
                    .identities()
                    .keys()
                    .create(
                            Caller.GATEWAY,
                            tenants.id(),
                            "",
                            new AccessKeys.Wanted(id, "the secret", "", "", "", 0, true));
        }

        directory.addPerson(ANN);

        assertThatThrownBy(() -> byKey(ANN)).isInstanceOf(RequestException.class);
        assertThat(byPassword(ANN, "secret")).isEqualTo("staff");
        assertThat(byPassword(ANN, "the secret")).isEqualTo("example.com");
        assertThatThrownBy(() -> byPassword("scanner", "mistyped")).isInstanceOf(RequestException.class);
        assertThat(directory.personalBinds()).isOne();
    }

    @Test
    void anOutageOfTheDirectoryStopsNoOtherLoginAndFreesNoName() throws Exception {
        useTheDirectory();
        addUser(tenants, "bob");
        directory.addPerson(ANN);
        byPassword(ANN, "secret");

        directory.close();

        assertThat(byKey("bob@example.com")).isEqualTo("example.com");
        assertThatThrownBy(() -> byKey(ANN)).isInstanceOf(RequestException.class);
    }

    @Test
    void onlyAnOperatorCreatesTheAccountOfAnIdentityProvider() throws Exception {
        configureTheDirectory();
        AccountKeys.NewKey rootKey = store.gateway.accounts().createKey(root.id(), "");
        MemoryGateways.Client operator = store.withKey(root, rootKey.accessKey(), rootKey.secretKey());
        operator.manage("POST", "tenants", Map.of("name", "campus"));
        operator.manage("POST", "accounts", Map.of("name", "office", "tenant", "campus"));
        operator.manage("POST", "accounts/office/users", Map.of("name", "head"));
        operator.manage("PUT", "accounts/office/users/head/operator", Map.of("role", "tenant-admin"));
        JsonNode issued = operator.manage("POST", "keys", Map.of("account", "office", "user", "head"));
        MemoryGateways.Client head = store.withKey(
                store.gateway.identities().tenants().findAccount("office").orElseThrow(),
                issued.path("accessKey").asString(),
                issued.path("secretKey").asString());

        FakeExchange refused = head.signed("POST", "/v1/accounts", "{\"name\":\"staff\"}");
        store.gateway.admin().handle(refused);

        assertThat(refused.status()).isEqualTo(403);
        assertThat(refused.text()).contains("reserved");
        head.manage("POST", "accounts", Map.of("name", "lab"));
        operator.manage("POST", "accounts", Map.of("name", "staff", "tenant", "campus"));
    }
}
