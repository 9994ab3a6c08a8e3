package io.coffer.deploy.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.cli.admin.client.HostDefaults;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The commands against a server that answers what it is told. */
final class AdminCommandTest extends AdminCommandFixture {
    @Test
    void anAccountIsMade() {
        String account = "{\"accountId\":\"123456789012\",\"canonicalId\":\"c\",\"name\":\"alice\",\"email\":\"a@b\"}";
        answers.put("POST /v1/accounts", account);

        assertThat(run("account", "create", "alice", "--email", "a@b", "--json"))
                .isZero();
        assertThat(out.toString()).isEqualTo(account + "\n");
        assertThat(requests.getFirst()).contains("\"name\":\"alice\"").contains("\"email\":\"a@b\"");
        out.getBuffer().setLength(0);
        assertThat(run("account", "create", "alice")).isZero();
        assertThat(out.toString()).contains("accountId    123456789012\n").contains("name         alice\n");
    }

    @Test
    void aProtectionPolicyIsDefinedMadeTheDefaultAndDeleted() {
        answers.put("POST /v1/protection/policies", "{\"name\":\"archive\"}");
        answers.put("GET /v1/protection/default", "{\"policy\":\"archive\",\"accounts\":[]}");
        assertThat(run("protection create archive --large ec-8+3 --small replica-4 --small-below 128KiB --across rack"
                        .split(" ")))
                .isZero();
        assertThat(run("protection", "default", "archive", "--account", "ann")).isZero();
        assertThat(run("protection", "default", "--unset", "--account", "ann")).isZero();
        assertThat(run("protection", "default", "archive", "--unset")).isEqualTo(1);
        assertThat(run("protection", "delete", "ec-4+2")).isZero();

        assertThat(requests).hasSize(6);
        assertThat(requests.getFirst())
                .isEqualTo("POST /v1/protection/policies {\"across\":\"rack\",\"large\":\"ec-8+3\","
                        + "\"name\":\"archive\",\"small\":\"replica-4\",\"smallBelow\":\"128KiB\"}");
        assertThat(requests.get(1))
                .contains("PUT /v1/protection/default", "\"policy\":\"archive\"", "\"account\":\"ann\"");
        assertThat(requests.get(3)).isEqualTo("DELETE /v1/protection/default?account=ann");
        assertThat(requests.getLast()).isEqualTo("DELETE /v1/protection/policies/ec-4%2B2");
    }

    @Test
    void theSitesOfAPolicyAreSentAsTypedAndMustNotBeEmpty() {
        answers.put("POST /v1/protection/policies", "{\"name\":\"home\"}");
        assertThat(run("protection", "create", "home", "--sites", " ")).isEqualTo(1);
        assertThat(err.toString()).contains("--sites names no site");
        assertThat(run("protection", "create", "home", "--sites", "bonn,")).isZero();
        assertThat(requests).singleElement().asString().contains("\"sites\":\"bonn,\"");
    }

    @Test
    void aKeyIsMadeForAnAccount() {
        answers.put("POST /v1/keys", "{\"accessKey\":\"A\",\"secretKey\":\"S\"}");

        assertThat(run("--json", "key", "create", "--account", "alice")).isZero();
        assertThat(out.toString()).isEqualTo("{\"accessKey\":\"A\",\"secretKey\":\"S\"}\n");
        assertThat(requests.getFirst()).contains("\"account\":\"alice\"");
        assertThat(run("key", "create")).isEqualTo(2);
    }

    @Test
    void theAuthorityIsPrintedAsAFileAndANewAddressAsksForItAgain() {
        answers.put("GET /v1/constrained-authority", "{\"certificate\":\"first\\nsecond\\n\"}");
        assertThat(run("certificate", "authority")).isZero();
        assertThat(out.toString()).isEqualTo("first\nsecond\n");

        answers.put("PUT /v1/shared-addresses/192.0.2.100", "{}");
        assertThat(run("address", "add", "192.0.2.100")).isZero();
        assertThat(err.toString()).contains("'coffer admin certificate authority'");
    }

    @Test
    void aTokenIsMadeForARole() {
        String token = "{\"token\":\"a.b.c\",\"id\":\"a\",\"role\":\"gateway\",\"expires\":\"2026-01-01T00:00:00Z\"}";
        answers.put("POST /v1/tokens", token);

        assertThat(run("token", "create", "--role", "gateway", "--ttl", "2h", "--json"))
                .isZero();
        assertThat(out.toString()).isEqualTo(token + "\n");
        assertThat(requests.getFirst()).contains("\"role\":\"gateway\"").contains("\"ttl\":\"2h\"");
        assertThat(run("token", "create")).isEqualTo(2);
        out.getBuffer().setLength(0);
        assertThat(run("token", "create", "--role", "gateway", "--bare")).isZero();
        assertThat(out.toString()).isEqualTo("a.b.c\n");
        out.getBuffer().setLength(0);
        assertThat(run("token", "delete", "a")).isZero();
        assertThat(out.toString()).isEmpty();
        assertThat(requests.getLast()).isEqualTo("DELETE /v1/tokens/a");
    }

    @Test
    void aBackupIsNotBegunWithoutASecretOrWithAnUnknownPlace() throws IOException {
        for (String nothing : List.of("", "\n", "\r\n")) {
            String file =
                    Files.writeString(working.resolve("empty.key"), nothing).toString();
            err.getBuffer().setLength(0);
            assertThat(run("backup", "create", working + "/backups", "--key-file", file))
                    .isEqualTo(1);
            assertThat(err.toString()).contains("empty.key is empty");
        }
        for (String place : List.of("S3://bucket/prefix", "s3:/bucket", "file:///backups")) {
            assertThat(run("backup", "create", place, "--unencrypted")).isEqualTo(2);
            assertThat(err.toString()).contains("'" + place + "' is neither a directory nor s3://BUCKET/PREFIX");
        }
        assertThat(requests).isEmpty();
    }

    @Test
    void aPersonIsToldThatAKeyIsDisabled() {
        type("");
        assertThat(run("key", "disable", "AKIA")).isZero();
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString()).startsWith("The key AKIA is disabled.");
    }

    @Test
    void changesPrintNothing() {
        for (String verb : List.of("disable", "enable", "delete")) {
            assertThat(run("account", verb, "alice", "--json")).isZero();
            assertThat(run("key", verb, "AKIA")).isZero();
        }
        assertThat(out.toString() + err).isEmpty();
        assertThat(requests)
                .containsExactly(
                        "POST /v1/accounts/alice/disable",
                        "POST /v1/keys/AKIA/disable",
                        "POST /v1/accounts/alice/enable",
                        "POST /v1/keys/AKIA/enable",
                        "DELETE /v1/accounts/alice",
                        "DELETE /v1/keys/AKIA");
    }

    @Test
    void listsFollowTheirPages() {
        answers.put(
                "GET /v1/buckets",
                "{\"items\":[{\"name\":\"a\",\"ownerId\":\"1\",\"state\":\"ACTIVE\"}],\"next\":\"a\"}");
        answers.put("GET /v1/buckets?after=a", "{\"items\":[{\"name\":\"a-long-name\"}],\"next\":null}");

        assertThat(run("bucket", "list", "--json")).isZero();
        assertThat(out.toString())
                .isEqualTo("[{\"name\":\"a\",\"ownerId\":\"1\",\"state\":\"ACTIVE\"},{\"name\":\"a-long-name\"}]\n");
        out.getBuffer().setLength(0);
        assertThat(run("bucket", "list")).isZero();
        assertThat(out.toString().lines())
                .containsExactly(
                        "NAME         OWNER  REGION  STATE   VERSIONING  PROTECTION  CREATED",
                        "a            -      -       ACTIVE  -           -           -",
                        "a-long-name  -      -       -       -           -           -");
    }

    @Test
    void usageHasNamesUnitsAnOrderAndATotal() {
        answers.put("GET /v1/usage", """
                {"items":[
                  {"bucket":"a","ownerId":"1","owner":"ann","objects":3,"versions":4,"deleteMarkers":1,"uploads":0,"bytes":512},
                  {"bucket":"b","ownerId":"2","owner":"bob","objects":1,"versions":1,"deleteMarkers":0,"uploads":2,"bytes":2147483648},
                  {"bucket":"c","ownerId":"1","owner":"ann","objects":2,"versions":2,"deleteMarkers":0,"uploads":3,"bytes":512}],
                 "next":null}""");
        assertThat(run("usage", "--sort", "size")).isZero();
        assertThat(out.toString().lines().map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        "BUCKET OWNER OBJECTS VERSIONS DELETE MARKERS UPLOADS BYTES PROTECTION",
                        "b bob 1 1 0 2 2.00 GiB -",
                        "a ann 3 4 1 0 512 B -",
                        "c ann 2 2 0 3 512 B -",
                        "(all) - 6 7 1 5 2.00 GiB -");
        out.getBuffer().setLength(0);
        assertThat(run("usage", "--accounts")).isZero();
        assertThat(out.toString().lines().map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        "OWNER OWNER ID BUCKETS OBJECTS VERSIONS DELETE MARKERS UPLOADS BYTES",
                        "ann 1 2 5 6 1 3 1.00 KiB",
                        "bob 2 1 1 1 0 2 2.00 GiB",
                        "(all) - 3 6 7 1 5 2.00 GiB");
    }

    @Test
    void aBucketIsDeletedByName() {
        assertThat(run("bucket", "delete", "b")).isZero();
        assertThat(out.toString()).isEmpty();
        answers.put("DELETE /v1/buckets/b?force=true", "{\"bucket\":\"b\",\"state\":\"RUNNING\"}");
        assertThat(run("bucket", "delete", "b", "--force")).isZero();
        assertThat(out.toString()).contains("RUNNING");
        assertThat(requests)
                .filteredOn(request -> !request.startsWith("GET "))
                .containsExactly("DELETE /v1/buckets/b", "DELETE /v1/buckets/b?force=true");
    }

    @Test
    void aVolumeNamesItsNodes() {
        answers.put(
                "GET /v1/volumes",
                "{\"items\":[{\"volumeId\":\"1\",\"members\":[{\"node\":\"data-1\"},{\"node\":\"data-2\"}]}],\"next\":null}");
        assertThat(run("volume", "list")).isZero();
        assertThat(out.toString()).contains("data-1,data-2");
    }

    @Test
    void whoHasNoKeyIsToldWhereItIs() {
        environment.remove("COFFER_ROOT_ACCESS_KEY");
        assertThat(run("status")).isEqualTo(2);
        assertThat(err.toString()).contains("keys/root");
    }

    @Test
    void besideAStoreItsOwnKeysAreUsed() throws IOException {
        environment.remove("COFFER_ROOT_ACCESS_KEY");
        environment.remove("COFFER_ROOT_SECRET_KEY");
        Path keys = Files.createDirectories(working.resolve("data/keys"));
        Files.writeString(keys.resolve("root"), "access-key: KEPT\nsecret-key: the-secret\n");
        answers.put("GET /v1/status", "{\"capacity\":{},\"ready\":true}");
        assertThat(run("status")).as(err.toString()).isZero();
        assertThat(run("status", "--admin", "http://store.example:9001"))
                .as("another machine's store has other keys")
                .isEqualTo(2);

        Files.writeString(
                Files.createDirectories(working.resolve("other/keys")).resolve("root"),
                "access-key: OTHER\nsecret-key: another-secret\n");
        assertThat(run("status")).as("which of the two?").isEqualTo(2);
        working = working.resolve("data");
        assertThat(run("status")).isZero();
    }

    @Test
    void keysMayBeInFilesAsContainersHaveThem() throws IOException {
        Path secret = Files.writeString(working.resolve("secret"), "the-secret\n");
        environment.remove("COFFER_ROOT_SECRET_KEY");
        answers.put("GET /v1/status", "{\"capacity\":{},\"ready\":true}");
        for (String variable : List.of("COFFER_ROOT_SECRET_KEY_FILE", "MINIO_ROOT_PASSWORD_FILE")) {
            environment.put(variable, secret.toString());
            assertThat(run("status")).as(variable).isZero();
            environment.remove(variable);
        }
        environment.put("MINIO_ROOT_PASSWORD_FILE", working.resolve("gone").toString());
        assertThat(run("status")).isEqualTo(1);
        assertThat(err.toString()).startsWith("can't read ").contains("MINIO_ROOT_PASSWORD_FILE");
    }

    @Test
    void everyListIsAnArray() {
        answers.put("GET /v1/keys?users=true&limit=1000", "{\"items\":[],\"next\":null}");
        answers.put("GET /v1/accounts?limit=1000", "{\"items\":[],\"next\":null}");
        for (String[] list : new String[][] {
            {"account", "accounts"},
            {"key", "keys"},
            {"node", "nodes"},
            {"disk", "disks"},
            {"volume", "volumes"},
            {"token", "tokens"}
        }) {
            answers.put("GET /v1/" + list[1], "{\"items\":[],\"next\":null}");
            out.getBuffer().setLength(0);
            assertThat(run(list[0], "list", "--json")).isZero();
            assertThat(out.toString()).isEqualTo("[]\n");
        }
        answers.put("GET /v1/usage", "{\"items\":[],\"next\":null}");
        out.getBuffer().setLength(0);
        assertThat(run("usage", "--json")).isZero();
        assertThat(out.toString()).isEqualTo("[]\n");
        answers.put("GET /v1/keys?account=alice&users=true&limit=1000", "{\"items\":[],\"next\":null}");
        assertThat(run("key", "list", "--account", "alice")).isZero();
    }

    @Test
    void repairIsShownInTablesOrAsOneDocument() {
        String repair =
                "{\"redundancy\":\"DEGRADED\",\"volumes\":9,\"exposure\":[{\"spare\":1,\"missing\":1,\"volumes\":2},"
                        + "{\"spare\":2,\"missing\":0,\"volumes\":7}],\"members\":[{\"volumeId\":\"4\",\"index\":2,\"spare\":1,"
                        + "\"state\":\"CATCHING_UP\",\"node\":\"data-3\",\"diskId\":\"d\",\"path\":\"/a\",\"from\":\"\","
                        + "\"behindSince\":\"t\",\"behindSeconds\":40}],\"moreMembers\":0,"
                        + "\"bytesPerSecond\":2048,\"secondsLeft\":-1}";
        answers.put("GET /v1/repair", repair);

        assertThat(run("repair", "status", "--json")).isZero();
        assertThat(out.toString()).isEqualTo(repair + "\n");
        out.getBuffer().setLength(0);
        assertThat(run("repair", "status")).isZero();
        assertThat(out.toString()).isEqualTo("""
                        redundancy      DEGRADED
                        volumes         9
                        moreMembers     0
                        bytesPerSecond  2.00 KiB
                        secondsLeft     unknown

                        SPARE  MISSING  VOLUMES
                        1      1        2
                        2      0        7

                        VOLUME ID  INDEX  SPARE  STATE        DISK       BEHIND SINCE  BEHIND SECONDS
                        4          2      1      CATCHING_UP  data-3:/a  t             40
                        """);
        assertThat(run("repair")).isEqualTo(2);
    }

    @Test
    void verifySaysThatAnObjectHasNoChunkToSpare() {
        answers.put("POST /v1/verify", """
                {"counts": {"versions": 1, "degraded": 1}, "next": "", "objects": [
                  {"verdict": "DEGRADED", "bucket": "b", "key": "a", "versionId": "null", "worstExtent": {
                    "verdict": "DEGRADED", "scheme": "ec-4+2", "spare": 0, "chunks": []}}]}""");
        assertThat(run("verify")).isEqualTo(3);
        assertThat(out.toString()).contains("ec-4+2 cannot lose another chunk");
    }

    @Test
    void verifyPrintsKeysAsTextAndEndsWithTheCodeOfTheWorstVerdict() {
        answers.put("POST /v1/verify", """
                {"counts": {"versions": 2, "whole": 1, "lost": 1}, "next": "", "objects": [
                  {"verdict": "LOST", "bucket": "b", "key": "a\\n\\u001b[2J", "versionId": "null", "worstExtent": {
                    "verdict": "LOST", "scheme": "ec-4+2", "spare": -1, "mayReturn": true,
                    "chunks": [{"index": 3, "state": "NO_ANSWER", "node": "data-4", "path": "/d"}]}}]}""");
        assertThat(run("verify", "s3://b/a/")).isEqualTo(4);
        assertThat(requests).singleElement().asString().contains("\"bucket\":\"b\"", "\"prefix\":\"a/\"");
        assertThat(out.toString())
                .startsWith("LOST         b/a\\u{a}\\u{1b}[2J: ")
                .contains(
                        "1 chunk short, but disks that are away may still have enough; chunk 3 no answer on data-4:/d\n")
                .contains("1 whole, 0 degraded, 0 inconsistent, 1 lost");

        Map.of("whole", 0, "degraded", 3, "inconsistent", 5).forEach((verdict, code) -> {
            answers.put("POST /v1/verify", "{\"counts\":{\"" + verdict + "\":1},\"next\":\"\"}");
            assertThat(run("verify")).isEqualTo(code);
        });
        assertThat(run("verify", "/prefix")).isEqualTo(2);

        answers.put("POST /v1/verify", "{\"counts\":{\"versions\":0},\"next\":\"\"}");
        assertThat(run("verify", "b/mistyped/")).isOne();
        assertThat(out.toString()).contains("No objects match 'b/mistyped/'");
        assertThat(run("verify", "empty")).isZero();
        assertThat(out.toString()).contains("No objects match 'empty/'");
    }

    @Test
    void aRefusalIsOneLineAndExitCodeOne() {
        answers.put(
                "POST /v1/accounts",
                "!{\"error\":{\"code\":\"AccountExists\",\"message\":\"the account's name is taken\"}}");
        assertThat(run("account", "create", "alice")).isEqualTo(1);
        assertThat(err.toString()).isEqualTo("the account's name is taken");
        assertThat(out.toString()).isEmpty();

        err.getBuffer().setLength(0);
        assertThat(run("status", "--secret-key", "wrong")).isEqualTo(1);
        assertThat(err.toString()).contains("signature");
    }

    @Test
    void severalDisksAreAdoptedByOneCommand() {
        assertThat(run("disk", "adopt", "a", "b", "--node", "n")).isZero();
        assertThat(requests)
                .containsExactly("POST /v1/disks/a/adopt {\"node\":\"n\"}", "POST /v1/disks/b/adopt {\"node\":\"n\"}");
        assertThat(run("disk", "adopt", "a")).isEqualTo(2);
    }

    @Test
    void aPathInsteadOfAnIdIsRefused() {
        assertThat(run("node", "remove", "/disks/1")).isEqualTo(1);
        assertThat(err.toString()).startsWith("'/disks/1' is not a name or an id");
        assertThat(requests).isEmpty();
    }

    @Test
    void theServerResolvesTheNameOfADisk() {
        assertThat(run("disk", "lost", "n2:/d1")).isZero();
        assertThat(run("disk", "locate", "n2:/d1")).isZero();
        assertThat(requests)
                .map(String::strip)
                .containsExactly("POST /v1/disks/n2%3A/d1/replace", "PUT /v1/disks/n2%3A/d1/locate");
    }

    @Test
    void aConversionTakesAnS3AddressAndNamesAMissingBucket() {
        answers.put("POST /v1/buckets/fotos/convert", "!{\"error\":{\"code\":\"NoSuchBucket\",\"message\":\"None.\"}}");
        assertThat(run("protection", "convert", "s3://fotos/", "ec-4+2")).isEqualTo(1);
        assertThat(err.toString()).startsWith("there is no bucket 'fotos'");
    }

    @Test
    void aVolumeThatIsGoneDoesNotKeepOthersFromBeingGivenUp() {
        answers.put("POST /v1/volumes/1/give-up", "!{\"error\":{\"code\":\"NoSuchVolume\",\"message\":\"None.\"}}");
        assertThat(run("volume", "give-up", "1", "2")).isEqualTo(1);
        assertThat(out.toString()).contains("Volume 2 was given up.").doesNotContain("Volume 1");
        assertThat(err.toString()).startsWith("there is no volume '1'.");
    }

    @Test
    void aServerThatIsntThereIsOneLineAndExitCodeOne() {
        server.stop(0);
        assertThat(run("account", "list")).isEqualTo(1);
        assertThat(err.toString())
                .isEqualTo("can't reach the admin interface at " + environment.get("COFFER_ADMIN")
                        + ": nothing answers there");
    }

    @Test
    void aServerThatHangsUpOnPlainHttpMayHaveTls() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> {
                try {
                    while (true) {
                        other.accept().close();
                    }
                } catch (IOException e) {
                    // The test is over.
                }
            });
            assertThat(run("status", "--admin", "http://127.0.0.1:" + other.getLocalPort()))
                    .isEqualTo(1);
            assertThat(err.toString()).endsWith("(if it has TLS, the address is https://…)");
        }
    }

    @Test
    void anotherServerIsToldApart() {
        answers.put("GET /v1/status", "<html>");
        assertThat(run("status")).isEqualTo(1);
        assertThat(err.toString()).contains("is no admin interface of Coffer");
    }

    @Test
    void wrongUsageIsExitCodeTwo() {
        assertThat(run()).isEqualTo(2);
        assertThat(run("account")).isEqualTo(2);
        assertThat(run("account", "create")).isEqualTo(2);
        assertThat(run("account", "frobnicate")).isEqualTo(2);
        assertThat(run("status", "--admin", "ftp://x")).isEqualTo(2);
        assertThat(run("status", "--admin", "::")).isEqualTo(2);
        environment.remove("COFFER_ROOT_SECRET_KEY");
        assertThat(run("status")).isEqualTo(2);
        assertThat(err.toString()).contains("Give --secret-key, or set COFFER_ROOT_SECRET_KEY");
        assertThat(requests).isEmpty();
    }

    @Test
    void aLongListIsOneTableOrOneArrayWithoutControlCharacters() {
        String users = "GET /v1/accounts/-/users?limit=1000";
        answers.put(users, "{\"items\":[{\"name\":\"ann\"}],\"next\":\"a\"}");
        answers.put(users + "&after=a", "{\"items\":[],\"next\":\"b\"}");
        answers.put(users + "&after=b", "{\"items\":[{\"name\":\"b\\u001Bob\"}],\"next\":null}");

        assertThat(run("user", "list", "--json")).isZero();
        assertThat(out.toString()).isEqualTo("[{\"name\":\"ann\"},{\"name\":\"b\\u001Bob\"}]\n");
        out.getBuffer().setLength(0);
        assertThat(run("user", "list")).isZero();
        assertThat(out.toString().lines().map(line -> line.split(" ", 2)[0])).containsExactly("NAME", "ann", "b?ob");
    }

    @Test
    void anEmptyLimitMakesNoKey() throws IOException {
        String empty = Files.createFile(working.resolve("empty.json")).toString();

        assertThat(run("key", "create", "--account", "alice", "--policy", empty))
                .isEqualTo(1);
        assertThat(run("key", "create", "--account", "alice", "--expires", "")).isEqualTo(2);
        assertThat(run("key", "create", "--account", "alice", "--user", "")).isEqualTo(2);
        assertThat(requests).isEmpty();
    }

    @Test
    void anOrdinaryKeyGoesBeforeTheRootsAndThatOfAwsComesLast() {
        answers.put("GET /v1/whoami", "{}");
        environment.putAll(Map.of("AWS_ACCESS_KEY_ID", "AWS", "AWS_SECRET_ACCESS_KEY", "wrong"));
        assertThat(run("whoami")).isZero();
        environment.putAll(Map.of("COFFER_ACCESS_KEY", "OWN", "COFFER_SECRET_KEY", "wrong"));
        assertThat(run("whoami")).isEqualTo(1);
        environment.keySet().removeIf(name -> name.matches("COFFER_.*_KEY"));
        environment.put("AWS_SECRET_ACCESS_KEY", "the-secret");
        assertThat(run("whoami")).isZero();
    }

    @Test
    void theKeyOfAJoinedHostDoesNotDisplaceThatOfAScript() throws IOException {
        answers.put("GET /v1/whoami", "{}");
        Path metaserver = working.resolve("var/metaserver");
        Files.writeString(
                working.resolve(HostDefaults.FILE),
                new HostDefaults(environment.getOrDefault("COFFER_ADMIN", ""), "", metaserver.toString()).text());
        environment.clear();
        Path keys = Files.createDirectories(metaserver.resolve("keys"));
        Files.writeString(keys.resolve("host"), "access-key: HOST\nsecret-key: the-secret\n");
        assertThat(run("whoami")).isZero();

        environment.putAll(Map.of("AWS_ACCESS_KEY_ID", "AWS", "AWS_SECRET_ACCESS_KEY", "wrong"));
        assertThat(run("whoami")).isEqualTo(1);

        Files.copy(keys.resolve("host"), keys.resolve("root"));
        assertThat(run("whoami")).isZero();
    }

    @Test
    void anAddressWithTlsForAPortWithoutItIsExplained() throws IOException {
        try (ServerSocket plain = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            // Like a real server, it answers every connection. The JDK's client sometimes tries a second one.
            Thread.ofPlatform().daemon().start(() -> {
                while (!plain.isClosed()) {
                    try (Socket client = plain.accept()) {
                        client.getInputStream().read();
                        client.getOutputStream()
                                .write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.UTF_8));
                        client.getInputStream().transferTo(OutputStream.nullOutputStream());
                    } catch (IOException _) {
                        // The command has hung up.
                    }
                }
            });
            environment.put("COFFER_ADMIN", "https://127.0.0.1:" + plain.getLocalPort());
            assertThat(run("status")).isEqualTo(1);
            assertThat(err.toString()).contains("the address is http://").doesNotContain("--ca");
        }
    }

    @Test
    void aMissingCertificateFileIsTold() {
        assertThat(run("status", "--ca", "/nowhere/ca.pem")).isEqualTo(1);
        assertThat(err.toString()).startsWith("can't read certificates from /nowhere/ca.pem");
    }

    @Test
    void aReasonForNotBeingReadyIsShownOnlyWhenThereIsOne() {
        answers.put("GET /v1/status", "{\"capacity\":{},\"ready\":true,\"notReady\":\"\"}");
        assertThat(run("status")).isZero();
        assertThat(out.toString()).doesNotContain("not ready");

        answers.put("GET /v1/status", "{\"capacity\":{},\"ready\":false,\"notReady\":\"no leader\"}");
        assertThat(run("status")).isZero();
        assertThat(out.toString()).contains("not ready        no leader");
    }

    @Test
    void aStoreOfOneProcessSaysWhyItListsNoMetaservers() {
        answers.put("GET /v1/metaservers?splits=true", "{\"items\":[],\"next\":null}");
        assertThat(run("metaserver", "list", "--json")).isZero();
        assertThat(out.toString()).isEqualTo("[]\n");
        assertThat(run("metaserver", "list")).isZero();
        assertThat(out.toString()).contains("a store of one process");
    }
}
