package io.coffer.it.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.iam.IamClient;
import software.amazon.awssdk.services.iam.model.AccessKey;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.auth.StsGetSessionTokenCredentialsProvider;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.services.sts.model.InvalidIdentityTokenException;

/** One store over HTTPS, with the SDK's credential providers, OpenLDAP, a real OpenID provider and client certificates. The store starts before the others. */
@OwnStore
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Suite.COUNTERPARTS)
final class FederationIT {
    private static final String BUCKET = "shared";
    private static final String READ_ONLY = "arn:aws:iam::aws:policy/AmazonS3ReadOnlyAccess";
    private static final String FULL = "arn:aws:iam::aws:policy/AmazonS3FullAccess";
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final AwsCredentialsProvider ROOT = StaticCredentialsProvider.create(
            AwsBasicCredentials.create(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY));

    private final TestAuthority authority = new TestAuthority();
    private final SSLContext tls = authority.context(null);
    private final TrustManager[] trust = authority.trust();
    private final SdkHttpClient http = UrlConnectionHttpClient.builder()
            .tlsTrustManagersProvider(() -> trust)
            .build();
    private final String ldaps = "ldaps://127.0.0.1:" + Daemon.freePort();
    private final String startTls = "ldap://127.0.0.1:" + Daemon.freePort();
    private final int providerPort = Daemon.freePort();

    private Path temp;
    private Path certificate;
    private StoreProcess store;
    private IamClient iam;

    FederationIT() throws Exception {}

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        temp = directory;
        certificate = authority.server("127.0.0.1").write(temp.resolve("server.pem"));
        Path config = Files.writeString(temp.resolve("coffer.yaml"), """
                tls: {enabled: true, certificate: %1$s, key: %1$s}
                outbound: {allowed-for-tenants: [127.0.0.1]}
                audit: {file: {directory: %2$s}}
                federation:
                  account-providers-ca-file: %3$s
                  certificates: {ca-file: %3$s, account: root}
                  openid:
                    - {name: company, issuer: "%4$s", client-ids: [people], ca-file: %3$s, account: root, name-claim: email, groups-claim: name}
                  ldap:
                    urls: ["%5$s", "%6$s"]
                    ca-file: %3$s
                    account: root
                    bind-dn: %7$s
                    bind-password-file: %8$s
                    user-base: %9$s
                    group-base: %10$s
                    look: 500ms
                """.formatted(
                        certificate,
                        temp.resolve("audit"),
                        authority.write(temp.resolve("authority.pem")),
                        Glewlwyd.issuer(providerPort),
                        ldaps,
                        startTls,
                        Slapd.ADMIN,
                        Files.writeString(temp.resolve("password"), Slapd.ADMIN_PASSWORD + "\r\n"),
                        Slapd.PEOPLE,
                        Slapd.GROUPS));
        store = StoreProcess.start(List.of(temp.resolve("data")), "--config", config.toString());
        iam = configured(IamClient.builder(), ROOT).build();
        try (S3Client s3 = s3(ROOT)) {
            s3.createBucket(bucket -> bucket.bucket(BUCKET));
            s3.putObject(object -> object.bucket(BUCKET).key("text"), RequestBody.fromString("hello"));
        }
    }

    @AfterAll
    void stop() {
        store.close();
        iam.close();
        http.close();
    }

    @Test
    void theSdksProvidersGetKeysThatSignHeadersAndLinks() throws Exception {
        try (StsClient sts = configured(StsClient.builder(), ROOT).build()) {
            String role =
                    readerRole("reader", """
                    "Action": "sts:AssumeRole", "Principal": {"AWS": "%s"},
                    "Condition": {"StringEquals": {"sts:ExternalId": "customer-1"}}""".formatted(sts.getCallerIdentity().account()));
            try (var own = StsGetSessionTokenCredentialsProvider.builder()
                            .stsClient(sts)
                            .build();
                    var reader = StsAssumeRoleCredentialsProvider.builder()
                            .stsClient(sts)
                            .refreshRequest(request ->
                                    request.roleArn(role).roleSessionName("job").externalId("customer-1"))
                            .build();
                    S3Presigner presigner = S3Presigner.builder()
                            .endpointOverride(store.s3())
                            .region(Region.US_EAST_1)
                            .serviceConfiguration(S3Configuration.builder()
                                    .pathStyleAccessEnabled(true)
                                    .build())
                            .credentialsProvider(reader)
                            .build()) {
                assertThat(rights(own)).isEqualTo("read write");
                assertThat(rights(reader)).isEqualTo("read");
                URI link = presigner
                        .presignGetObject(request -> request.signatureDuration(Duration.ofMinutes(5))
                                .getObjectRequest(
                                        object -> object.bucket(BUCKET).key("text")))
                        .url()
                        .toURI();
                assertThat(send(tls, HttpRequest.newBuilder(link))).isEqualTo("hello");
                assertThat(send(tls, HttpRequest.newBuilder(linkOfVersion2(reader))))
                        .isEqualTo("hello");
            }
        }
    }

    @Test
    void peopleOfOpenLdapLogInAndLoseTheirKeysWhenTheyLeave() throws Exception {
        iam.createGroup(group -> group.groupName("storage admins"));
        iam.attachGroupPolicy(group -> group.groupName("storage admins").policyArn(FULL));
        try (Slapd slapd = new Slapd(temp.resolve("slapd"))) {
            assertThat(ldap("ann", "pässword 1+")).contains("IDPCommunicationError");

            slapd.start(ldaps, certificate);
            slapd.addPerson("Ann", "pässword 1+");
            slapd.addPerson("bob", "other");
            slapd.addGroup("Storage Admins", "Ann");
            AwsCredentialsProvider session = session(ldap(" ANN ", "pässword 1+"));
            assertThat(rights(session)).isEqualTo("read write");
            assertThat(rights(session(ldap("bob", "other")))).isEmpty();
            assertThat(ldap("ann", "other")).contains("AccessDenied");
            assertThat(ldap("a*", "pässword 1+")).contains("AccessDenied");
            assertThat(ldap("ann", "")).contains("ValidationError");

            Path otherHost = authority.server("127.0.0.2").write(temp.resolve("other-host.pem"));
            Path untrusted = new TestAuthority().server("127.0.0.1").write(temp.resolve("untrusted.pem"));
            for (String url : List.of(ldaps, startTls)) {
                for (Path wrong : List.of(otherHost, untrusted)) {
                    slapd.start(url, wrong);
                    assertThat(ldap("ann", "pässword 1+")).contains("IDPCommunicationError");
                }
            }

            slapd.start(startTls, certificate);
            AwsCredentialsProvider key = ownKey(session(ldap("ann", "pässword 1+")));
            assertThat(rights(key)).isEqualTo("read write");
            slapd.leave("Storage Admins", "Ann");
            await().atMost(PATIENCE).until(() -> rights(key).isEmpty());
            iam.attachUserPolicy(user -> user.userName("ANN").policyArn(READ_ONLY));
            assertThat(rights(session)).isEqualTo("read");
            slapd.removePerson("Ann");
            await().atMost(PATIENCE)
                    .until(() -> rights(key).isEmpty() && rights(session).isEmpty());
        }
        await().atMost(PATIENCE).until(() -> audit("changes").contains("DisableFederatedUser"));
        await().atMost(PATIENCE).until(() -> audit("strangers").contains("does not accept the password"));
        assertThat(store.output() + audit("strangers") + audit("sessions"))
                .doesNotContain("ssword 1+", Slapd.ADMIN_PASSWORD);
    }

    @Test
    void tokensOfARealProviderWorkAlsoAfterItHasChangedItsKey() throws Exception {
        String issuer = Glewlwyd.issuer(providerPort);
        String arn = iam.createOpenIDConnectProvider(
                        provider -> provider.url(issuer).clientIDList("jobs"))
                .openIDConnectProviderArn();
        String role = readerRole("web", """
                "Action": "sts:AssumeRoleWithWebIdentity", "Principal": {"Federated": "%s"},
                "Condition": {"StringEquals": {"%s:email": "cid@example.org"}}""".formatted(arn, issuer.substring("https://".length())));
        iam.createGroup(group -> group.groupName("writers"));
        iam.attachGroupPolicy(group -> group.groupName("writers").policyArn(FULL));

        try (Glewlwyd provider = new Glewlwyd(temp.resolve("glewlwyd"), providerPort, certificate, tls);
                StsClient sts = configured(StsClient.builder(), AnonymousCredentialsProvider.create())
                        .build()) {
            provider.serve("jobs", "people");
            provider.addPerson("cid", "writers");
            String forJobs = provider.token("cid", "jobs");
            String forPeople = provider.token("cid", "people");
            try (var fromFile = StsWebIdentityTokenFileCredentialsProvider.builder()
                    .stsClient(sts)
                    .roleArn(role)
                    .roleSessionName("job")
                    .webIdentityTokenFile(Files.writeString(temp.resolve("token"), forJobs + "\n"))
                    .build()) {
                assertThat(rights(fromFile)).isEqualTo("read");
            }
            assertThat(rights(session(webIdentity(forPeople)))).isEqualTo("read write");
            assertThat(webIdentity(forJobs)).contains("InvalidIdentityToken");
            assertThatThrownBy(() -> sts.assumeRoleWithWebIdentity(request ->
                            request.roleArn(role).roleSessionName("job").webIdentityToken(forPeople)))
                    .isInstanceOf(InvalidIdentityTokenException.class);

            provider.rotateKey();
            String signedAnew = provider.token("cid", "people");
            await().atMost(PATIENCE).until(() -> webIdentity(signedAnew).contains("user/federated/cid@example.org"));
            assertThat(webIdentity(forPeople)).contains("InvalidIdentityToken");
        }
    }

    @Test
    void aClientCertificateGivesThePolicyOfItsNameUntilItEnds() throws Exception {
        Duration day = Duration.ofDays(1);
        KeyPurposeId client = KeyPurposeId.id_kp_clientAuth;
        TestAuthority.Issued good = authority.client("O=Example,CN=readonly", client, Duration.ofMinutes(30));
        SSLContext holder = authority.context(good);

        // The second connection resumes the TLS session of the first.
        for (int connection = 0; connection < 2; connection++) {
            String answer = post(holder, "Action=AssumeRoleWithCertificate&DurationSeconds=7200");
            assertThat(rights(session(answer))).isEqualTo("read");
            assertThat(Instant.parse(element(answer, "Expiration")))
                    .isBeforeOrEqualTo(
                            good.certificate().getNotAfter().toInstant().plus(PATIENCE));
        }
        assertThat(post(tls, "Action=AssumeRoleWithCertificate")).contains("No client certificate");
        assertThat(show(new TestAuthority().client("CN=readwrite", client, day)))
                .contains("not trusted");
        assertThat(show(authority.client("CN=readwrite", client, Duration.ofHours(-1))))
                .contains("not valid at this time");
        assertThat(show(authority.client("CN=readwrite", KeyPurposeId.id_kp_serverAuth, day)))
                .contains("key usage");
        assertThat(show(authority.client("CN=a,CN=readwrite", client, day))).contains("exactly one common name");
        assertThat(show(authority.client("CN=nobody", client, day))).contains("No policy");
        assertThat(show(authority.client("O=Other,CN=readonly", client, day))).contains("not admitted");
    }

    /** As boto3 makes links by default: the session token is in the query, and is signed as a header. */
    private URI linkOfVersion2(AwsCredentialsProvider session) throws Exception {
        AwsSessionCredentials key = (AwsSessionCredentials) session.resolveCredentials();
        long expires = Instant.now().getEpochSecond() + 300;
        String path = "/" + BUCKET + "/text";
        String text = "GET\n\n\n" + expires + "\nx-amz-security-token:" + key.sessionToken() + "\n" + path;
        Mac mac = Mac.getInstance("HmacSHA1");
        mac.init(new SecretKeySpec(key.secretAccessKey().getBytes(StandardCharsets.UTF_8), "HmacSHA1"));
        String signature = Base64.getEncoder().encodeToString(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        return store.s3()
                .resolve(path + "?AWSAccessKeyId=" + key.accessKeyId() + "&Expires=" + expires
                        + "&x-amz-security-token=" + key.sessionToken() + "&Signature="
                        + URLEncoder.encode(signature, StandardCharsets.UTF_8));
    }

    private String readerRole(String name, String trust) {
        String document = "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Allow\", " + trust + "}]}";
        String arn = iam.createRole(role -> role.roleName(name).assumeRolePolicyDocument(document))
                .role()
                .arn();
        iam.attachRolePolicy(role -> role.roleName(name).policyArn(READ_ONLY));
        return arn;
    }

    /** A permanent key that the holder of a session makes for itself. */
    private AwsCredentialsProvider ownKey(AwsCredentialsProvider session) {
        try (IamClient own = configured(IamClient.builder(), session).build()) {
            AccessKey key = own.createAccessKey().accessKey();
            return StaticCredentialsProvider.create(
                    AwsBasicCredentials.create(key.accessKeyId(), key.secretAccessKey()));
        }
    }

    /** Which of reading and writing an object the key may do. */
    private String rights(AwsCredentialsProvider key) {
        try (S3Client s3 = s3(key)) {
            boolean read = isAllowed(
                    () -> s3.getObjectAsBytes(object -> object.bucket(BUCKET).key("text")));
            boolean write = isAllowed(
                    () -> s3.putObject(object -> object.bucket(BUCKET).key("new"), RequestBody.fromString("new")));
            return ((read ? "read" : "") + (write ? " write" : "")).strip();
        }
    }

    private static boolean isAllowed(Runnable request) {
        try {
            request.run();
            return true;
        } catch (AwsServiceException e) {
            assertThat(e.awsErrorDetails().errorCode()).isIn("AccessDenied", "InvalidAccessKeyId", "InvalidToken");
            return false;
        }
    }

    private S3Client s3(AwsCredentialsProvider key) {
        return configured(S3Client.builder(), key)
                .serviceConfiguration(s3 -> s3.pathStyleAccessEnabled(true).expectContinueEnabled(false))
                .build();
    }

    private <C, B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>> B configured(
            B builder, AwsCredentialsProvider key) {
        return builder.endpointOverride(store.s3())
                .region(Region.US_EAST_1)
                .credentialsProvider(key)
                .httpClient(http)
                .overrideConfiguration(client -> client.retryStrategy(AwsRetryStrategy.doNotRetry()));
    }

    private String ldap(String name, String password) throws Exception {
        return post(
                tls,
                "Action=AssumeRoleWithLDAPIdentity&LDAPUsername=" + URLEncoder.encode(name, StandardCharsets.UTF_8)
                        + "&LDAPPassword=" + URLEncoder.encode(password, StandardCharsets.UTF_8));
    }

    private String webIdentity(String token) throws Exception {
        return post(tls, "Action=AssumeRoleWithWebIdentity&WebIdentityToken=" + token);
    }

    private String show(TestAuthority.Issued shown) throws Exception {
        return post(authority.context(shown), "Action=AssumeRoleWithCertificate");
    }

    /** With the parameters in the query, as MinIO's documentation has them. */
    private String post(SSLContext context, String query) throws Exception {
        URI uri = store.s3().resolve("/?" + query + "&Version=2011-06-15");
        return send(context, HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.noBody()));
    }

    private static String send(SSLContext context, HttpRequest.Builder request) throws Exception {
        try (HttpClient client = HttpClient.newBuilder().sslContext(context).build()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    private static AwsCredentialsProvider session(String answer) {
        return StaticCredentialsProvider.create(AwsSessionCredentials.create(
                element(answer, "AccessKeyId"), element(answer, "SecretAccessKey"), element(answer, "SessionToken")));
    }

    private static String element(String answer, String name) {
        assertThat(answer).contains("<" + name + ">");
        return answer.replaceFirst("(?s).*<" + name + ">([^<]*)<.*", "$1");
    }

    private String audit(String series) throws IOException {
        Path file = temp.resolve("audit").resolve(series + ".log");
        return Files.exists(file) ? Files.readString(file) : "";
    }
}
