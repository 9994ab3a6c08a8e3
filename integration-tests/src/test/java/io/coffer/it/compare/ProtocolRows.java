package io.coffer.it.compare;

import static io.coffer.it.compare.Input.Kind.DATA;
import static io.coffer.it.compare.Input.Kind.KEYS;
import static io.coffer.it.compare.Workload.key;

import io.coffer.it.StoreProcess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.sync.RequestBody;

/** The protocols other than S3. {@code sftp} and {@code smbclient} move one file at a time, and their times include the login. */
final class ProtocolRows {
    static final List<Feature> ALL = List.of(
            new Feature("swift-put", "Swift PUT x16", DATA, S3Rows.WRITE, ProtocolRows::putBySwift),
            new Feature("swift-get", "Swift GET x16", DATA, S3Rows.READ, ProtocolRows::getBySwift),
            new Feature("swift-list", "Swift listing", KEYS, S3Rows.LIST, ProtocolRows::listBySwift),
            new Feature("delivery", "GET by a link x16", DATA, S3Rows.READ, ProtocolRows::deliver),
            new Feature("sftp-put", "sftp put", DATA, S3Rows.WRITE_ALONE, ProtocolRows::putBySftp),
            new Feature("sftp-get", "sftp get", DATA, S3Rows.READ_ALONE, ProtocolRows::getBySftp),
            new Feature("share-put", "smbclient put", DATA, S3Rows.WRITE_ALONE, ProtocolRows::putBySmb),
            new Feature("share-get", "smbclient get", DATA, S3Rows.READ_ALONE, ProtocolRows::getBySmb));

    private ProtocolRows() {}

    /** Whether a row of this name needs the ports of Swift or SFTP, which a new installation leaves closed. */
    static boolean needsPorts(String row) {
        return row.matches("features|(swift|sftp)-.*");
    }

    private record Swift(Http http, String account, Map<String, String> token) {
        static Swift logIn(Turn turn) throws Exception {
            CofferOperator _ = CofferOperator.of(turn);
            Http http = Http.of(turn);
            Map<String, String> answer = http.headers(
                    turn.url(turn.testbed.address(1), Product.SWIFT_PORT) + "/auth/v1.0",
                    Map.of("X-Auth-User", StoreProcess.ACCESS_KEY, "X-Auth-Key", StoreProcess.SECRET_KEY),
                    "X-Storage-Url",
                    "X-Auth-Token");
            return new Swift(
                    http,
                    answer.getOrDefault("X-Storage-Url", "") + "/",
                    Map.of("X-Auth-Token", answer.getOrDefault("X-Auth-Token", "")));
        }

        InputStream get(String path) throws IOException {
            return http.get(account + path, token);
        }
    }

    private static Turn.Cost putBySwift(Workload load) throws Exception {
        Swift swift = Swift.logIn(load.turn);
        String bucket = load.newBucket();
        Turn.Cost cost = load.turn.time(() -> load.each(
                number -> swift.http.put(swift.account + bucket + "/" + key(number), swift.token, load.file(number))));
        load.check(bucket);
        return cost;
    }

    private static Turn.Cost getBySwift(Workload load) throws Exception {
        Swift swift = Swift.logIn(load.turn);
        String bucket = load.filledBucket();
        return load.turn.timeRepeated(() ->
                load.each(number -> load.check(number, swift.get(bucket + "/" + key(number)))));
    }

    private static Turn.Cost listBySwift(Workload load) throws Exception {
        Swift swift = Swift.logIn(load.turn);
        String bucket = load.filledBucket();
        List<String> keys = load.keys();
        return load.turn.timeRepeated(() -> {
            List<String> listed = new ArrayList<>();
            List<String> page;
            do {
                try (InputStream text = swift.get(bucket + (listed.isEmpty() ? "" : "?marker=" + listed.getLast()))) {
                    page = new String(text.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .toList();
                }
            } while (listed.addAll(page) && listed.size() < keys.size());
            S3Rows.requireKeys(listed, keys);
        });
    }

    private static Turn.Cost deliver(Workload load) throws Exception {
        CofferOperator operator = CofferOperator.of(load.turn);
        String link = load.once("link", () -> {
            String bucket = load.filledBucket();
            operator.command("delivery policy %s signed", bucket);
            return operator.command("delivery link %s /", bucket).path("url").asString();
        });
        Http http = Http.of(load.turn);
        return load.turn.timeRepeated(() ->
                load.each(number -> load.check(number, http.get(link + key(number), Map.of()))));
    }

    private static Turn.Cost putBySftp(Workload load) throws Exception {
        String bucket = load.newBucket();
        String commands = IntStream.range(0, Math.ceilDiv(load.input.count(), RandomFiles.IN_FOLDER))
                .mapToObj(folder ->
                        "mkdir /%2$s/%3$d\nput %1$s/%3$d/* /%2$s/%3$d/\n".formatted(load.directory, bucket, folder))
                .collect(Collectors.joining());
        Turn.Cost cost = timeSftp(load.turn, commands);
        load.check(bucket);
        return cost;
    }

    private static Turn.Cost getBySftp(Workload load) throws Exception {
        Path target = load.turn.home().resolve("downloads");
        Turn.Cost cost = timeSftp(load.turn, "get -r /%s %s\n".formatted(load.filledBucket(), target));
        checkAndDelete(load, target);
        return cost;
    }

    private static Turn.Cost timeSftp(Turn turn, String commands) throws Exception {
        Testbed.require("sftp", "Debian's package openssh-client");
        Path batch = Files.writeString(turn.home().resolve("batch"), commands);
        Path password =
                Files.writeString(turn.home().resolve("password"), "#!/bin/sh\necho " + StoreProcess.SECRET_KEY + "\n");
        Files.setPosixFilePermissions(password, PosixFilePermissions.fromString("rwx------"));
        return turn.time(() -> turn.testbed.run(
                Map.of("SSH_ASKPASS", password.toString(), "SSH_ASKPASS_REQUIRE", "force"),
                "sftp -q -F /dev/null -o BatchMode=no -o PreferredAuthentications=password"
                        + " -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -b",
                batch,
                "-P",
                Product.SFTP_PORT,
                StoreProcess.ACCESS_KEY + "@" + turn.testbed.address(1)));
    }

    private static Turn.Cost putBySmb(Workload load) throws Exception {
        SmbShare share = SmbShare.of(load);
        String folder = load.turn.freshBucket();
        Turn.Cost cost = share.time("mkdir %s; cd %1$s; lcd %s; mput *".formatted(folder, load.directory));
        load.check(load.s3, share.bucket(), folder + "/");
        return cost;
    }

    private static Turn.Cost getBySmb(Workload load) throws Exception {
        SmbShare share = SmbShare.of(load);
        String folder = load.once("shared folder", () -> {
            String name = load.turn.freshBucket();
            load.each(number -> load.s3.putObject(
                    put -> put.bucket(share.bucket()).key(name + "/" + key(number)),
                    RequestBody.fromFile(load.file(number))));
            share.awaitFolder(name);
            return name;
        });
        Path target = Files.createDirectory(load.turn.home().resolve("downloads"));
        Turn.Cost cost = share.time("cd %s; lcd %s; mget *".formatted(folder, target));
        checkAndDelete(load, target);
        return cost;
    }

    private static void checkAndDelete(Workload load, Path downloads) throws IOException, InterruptedException {
        try {
            load.turn.testbed.run(Map.of(), "diff -rq", load.directory, downloads);
        } finally {
            load.turn.testbed.run(Map.of(), "rm -rf", downloads);
        }
    }
}
