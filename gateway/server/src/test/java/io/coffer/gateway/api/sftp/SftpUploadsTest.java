package io.coffer.gateway.api.sftp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.api.bridge.S3Bridge;
import io.coffer.gateway.api.files.FileEntry;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.header.UploadCheck;
import io.coffer.gateway.core.http.ClientInfo;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.feature.quota.Quotas;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.MetadataService;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Uploads that break off or are refused. A session that is left open stands for a gateway that was killed. */
class SftpUploadsTest {
    private static final SftpPath FILE = new SftpPath("box", "file");
    private static final SftpPath NEW = new SftpPath("box", "new");
    private static final OpenFile.Mode REPLACE = new OpenFile.Mode(true, false, true, false);
    private static final OpenFile.Mode IN_PLACE = new OpenFile.Mode(true, false, false, false);
    private static final OpenFile.Mode APPEND = new OpenFile.Mode(true, false, false, true);
    private static final long ANY = QuotaLimits.UNLIMITED;

    @AutoClose
    private final MemoryGateways store = new MemoryGateways();

    private final MemoryGateways.Client s3 = store.newAccount("team");

    @BeforeEach
    void start() {
        store.gateway = store.newGateway();
        s3.ok("PUT", "/box", "");
        s3.ok("PUT", "/box/file", "old");
    }

    private SftpFiles session(Gateway gateway, String name) {
        return session(gateway, s3.account, name);
    }

    private SftpFiles session(Gateway gateway, Account account, String name) {
        Identity identity = new Identity.Signed(account, "key");
        ClientInfo peer = new ClientInfo(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), null);
        S3Bridge.Sender sender = new S3Bridge.Sender(AuditEvent.Api.SFTP, peer, () -> identity);
        return new SftpFiles(
                gateway.bridge().client(sender),
                new Login(gateway.sftp(), variation -> gateway.bridge().client(sender, variation), name),
                new SessionMemory(SessionMemory.Pools.of(512L << 20), Party.of(s3.account)));
    }

    private SftpFiles ann() {
        return session(store.gateway, "ann");
    }

    private static String begin(SftpFiles files, SftpPath path, OpenFile.Mode mode, long offset, String text)
            throws FileException {
        String handle = files.openForWriting(path, mode);
        files.write(handle, offset, text.getBytes(StandardCharsets.UTF_8));
        return handle;
    }

    private static void put(SftpFiles files, SftpPath path, OpenFile.Mode mode, long offset, String text)
            throws FileException {
        files.close(begin(files, path, mode, offset, text));
    }

    private static OpenFile.Change size(long bytes) {
        return new OpenFile.Change(bytes, null);
    }

    private String stored() {
        return s3.ok("GET", "/box/file", "").text();
    }

    private String uploads() {
        return s3.ok("GET", "/box?uploads", "").text();
    }

    private static void refused(Reason reason, String message, ThrowingCallable call) {
        assertThatThrownBy(call)
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        FileException.class, e -> assertThat(e.reason()).isEqualTo(reason));
    }

    @Test
    void aSessionSeesTheFoldersThatOthersCreateEvenInABucketThatWasCreatedAgain() throws Exception {
        SftpFiles files = ann();
        assertThat(files.describe(FILE).folder()).isFalse();

        s3.ok("PUT", "/box/file/inside", "");
        assertThat(files.describe(FILE).folder()).isTrue();

        s3.ok("DELETE", "/box/file/inside", "");
        assertThat(files.describe(FILE).folder()).isFalse();

        s3.ok("DELETE", "/box/file", "");
        s3.ok("DELETE", "/box", "");
        s3.ok("PUT", "/box", "");
        s3.ok("PUT", "/box/new/inside", "");
        assertThat(files.describe(NEW).folder()).isTrue();
    }

    private void limit(long bytes, long objects) throws Exception {
        InstantSource clock = () -> Instant.ofEpochMilli(store.now());
        MetadataService metadata =
                new MetadataService(store.metadata, clock, ThreadLocalRandom::current, Duration.ofSeconds(10));
        new Quotas(metadata, new BucketService(metadata, new BucketCache(metadata, clock)))
                .set(
                        new QuotaHolder.OfBucket(store.metadata.bucket("box").id()),
                        new QuotaLimits(new Quantity(bytes, objects), ANY, 0, QuotaLimits.Authority.ACCOUNT));
    }

    @Test
    void aTruncatedFileIsEmptyForItsWriterAtEveryGatewayUntilItIsReplaced() throws Exception {
        begin(ann(), FILE, REPLACE, 0, "NEW F");
        SftpFiles back = session(store.newGateway(), "ann");

        assertThat(back.describe(FILE).size()).isZero();
        refused(Reason.FAILED, "unfinished", () -> back.openForReading(FILE));
        refused(Reason.FAILED, "cannot be resumed", () -> begin(ann(), FILE, IN_PLACE, 3, " FILE"));
        refused(Reason.FAILED, "cannot be resumed", () -> begin(ann(), FILE, APPEND, 3, " FILE"));
        back.close(back.openForWriting(FILE, IN_PLACE));
        assertThat(stored()).isEqualTo("old");

        put(back, FILE, APPEND, 0, "NEW FILE");
        put(back, FILE, APPEND, 8, "!");
        assertThat(stored()).isEqualTo("NEW FILE!");
        assertThat(uploads()).doesNotContain("<Upload>");
    }

    @Test
    void othersReadAndExtendTheOldFileWhichEndsTheReplacement() throws Exception {
        begin(ann(), FILE, REPLACE, 0, "NEW F");
        SftpFiles bob = session(store.gateway, "bob");

        assertThat(bob.read(bob.openForReading(FILE), 0, 10)).asString().isEqualTo("old");
        put(bob, FILE, APPEND, 3, "er");

        assertThat(stored()).isEqualTo("older");
        assertThat(ann().describe(FILE).size()).isEqualTo(5);
    }

    @Test
    void aWriteThroughS3ARenameAndADeletionEndAReplacement() throws Exception {
        begin(ann(), FILE, REPLACE, 0, "NEW F");
        store.pass(Duration.ofSeconds(1));
        s3.ok("PUT", "/box/file", "old");
        assertThat(ann().describe(FILE).size()).isEqualTo(3);

        begin(ann(), FILE, REPLACE, 0, "NEW F");
        ann().rename(FILE, NEW, false);
        assertThat(ann().describe(NEW).size()).isEqualTo(3);

        begin(ann(), NEW, REPLACE, 0, "NEW F");
        ann().removeFile(NEW);
        assertThat(uploads()).doesNotContain("<Upload>");
    }

    @Test
    void aFileThatOnlyShowsAsEmptyIsEmptiedByItsPath() throws Exception {
        begin(ann(), FILE, REPLACE, 0, "NEW F");

        ann().change(FILE, size(0));

        assertThat(stored()).isEmpty();
    }

    /** This is how scp copies an empty file. */
    @Test
    void aFileThatOnlyShowsAsEmptyIsEmptiedByItsHandle() throws Exception {
        begin(ann(), FILE, REPLACE, 0, "NEW F");
        SftpFiles back = ann();

        String handle = back.openForWriting(FILE, IN_PLACE);
        back.change(handle, size(0));
        back.close(handle);

        assertThat(stored()).isEmpty();
    }

    @Test
    void repeatedAttemptsShareOneRecordWhichTakesNoParts() throws Exception {
        begin(ann(), FILE, REPLACE, 0, "N");
        begin(ann(), FILE, REPLACE, 0, "N");

        assertThat(uploads()).containsOnlyOnce("<Upload>");
        String id = uploads().replaceAll("(?s).*<UploadId>(.*)</UploadId>.*", "$1");
        assertThat(s3.send("PUT", "/box/file?partNumber=1&uploadId=" + id, "free")
                        .status())
                .isEqualTo(404);
    }

    @Test
    void theRecordIsFoundBehindOtherUploadsOfTheKey() throws Exception {
        for (int i = 0; i < 20; i++) {
            s3.ok("POST", "/box/file?uploads", "");
        }
        store.pass(Duration.ofSeconds(1));
        begin(ann(), FILE, REPLACE, 0, "N");

        assertThat(ann().describe(FILE).size()).isZero();
    }

    @Test
    void aFileThatWasOverwrittenInPlaceCanBeChangedAgainButNotContinued() throws Exception {
        begin(ann(), FILE, IN_PLACE, 0, "NEW F");

        refused(Reason.FAILED, "cannot be resumed", () -> begin(ann(), FILE, APPEND, 0, " FILE"));
        refused(Reason.FAILED, "cannot be resumed", () -> begin(ann(), FILE, IN_PLACE, 3, " FILE"));
        put(ann(), FILE, IN_PLACE, 0, "O");

        assertThat(stored()).isEqualTo("Old");
    }

    @Test
    void aBrokenAppendIsResumedAtTheStoredSizeAndNoFurther() throws Exception {
        begin(ann(), FILE, APPEND, 3, "er");

        refused(Reason.FAILED, "cannot be resumed", () -> begin(ann(), FILE, IN_PLACE, 5, "!"));
        refused(Reason.FAILED, "cannot be resumed", () -> begin(ann(), NEW, APPEND, 5, "!"));
        put(ann(), FILE, IN_PLACE, ann().describe(FILE).size(), "er!");

        assertThat(stored()).isEqualTo("older!");
    }

    @Test
    void holesAreZerosAndBytesCanBeWrittenAgain() throws Exception {
        SftpFiles files = ann();
        String sparse = begin(files, FILE, REPLACE, 2, "ab");
        files.change(sparse, size(5));
        files.close(sparse);
        assertThat(stored()).isEqualTo("\0\0ab\0");

        String twice = begin(files, FILE, REPLACE, 2, "ab");
        files.write(twice, 3, new byte[] {'c', 'd'});
        files.close(twice);
        assertThat(stored()).isEqualTo("\0\0acd");
    }

    @Test
    void aClientThatKnowsTheSizeMayBeginWithAHoleUnlessItsUploadHasBrokenOff() throws Exception {
        SftpFiles files = ann();
        String sparse = files.openForWriting(FILE, IN_PLACE);
        files.describe(FILE);
        files.write(sparse, 5, new byte[] {'!'});
        files.close(sparse);
        assertThat(stored()).isEqualTo("old\0\0!");

        begin(ann(), FILE, REPLACE, 0, "NEW F");
        String resumed = files.openForWriting(FILE, IN_PLACE);
        files.describe(FILE);
        refused(Reason.FAILED, "unfinished", () -> files.read(resumed, 0, 1));
        refused(Reason.FAILED, "cannot be resumed", () -> files.write(resumed, 5, new byte[1]));
    }

    @Test
    void aSessionSeesItsChangesWhichASyncOrARenameStores() throws Exception {
        SftpFiles files = ann();
        String reader = files.openForReading(FILE);
        String writer = begin(files, FILE, IN_PLACE, 2, "ive");
        begin(files, new SftpPath("box", "open"), REPLACE, 0, "x");

        assertThat(files.read(reader, 0, 10)).asString().isEqualTo("olive");
        assertThat(listed(files)).map(entry -> entry.name() + entry.size()).containsExactlyInAnyOrder("file5", "open1");
        assertThat(stored()).isEqualTo("old");

        files.sync(writer);
        files.write(writer, 5, new byte[] {'s'});
        assertThat(stored()).isEqualTo("olive");

        files.rename(FILE, NEW, false);
        assertThat(s3.ok("GET", "/box/new", "").text()).isEqualTo("olives");
        files.write(writer, 0, new byte[] {'O'});
        files.close(writer);
        assertThat(files.read(reader, 0, 10)).asString().isEqualTo("Olives");
        assertThat(listed(ann())).map(FileEntry::name).containsExactly("new");
        assertThat(uploads()).doesNotContain("<Upload>");
    }

    /** sshfs does not wait for a close, so it may come after the next open. */
    @Test
    void aLateCloseDoesNotStoreTheHalfOfTheNextUpload() throws Exception {
        SftpFiles files = ann();
        String first = begin(files, FILE, REPLACE, 0, "first");
        String second = begin(files, FILE, REPLACE, 0, "sec");

        files.close(first);
        assertThat(stored()).isEqualTo("old");
        files.write(second, 3, new byte[] {'o', 'n', 'd'});
        files.close(second);
        assertThat(stored()).isEqualTo("second");
    }

    /** sshfs reports no failed close, so its programs go on with their next step. */
    @Test
    void theOlderContentThatAFailedCloseLeavesIsNeitherRenamedIntoPlaceNorGivenTheNewTime() throws Exception {
        SftpFiles files = ann();
        SftpPath temporary = new SftpPath("box", "tmp/file");
        put(files, temporary, REPLACE, 0, "");
        String handle = begin(files, temporary, REPLACE, 0, "newer");
        limit(4, ANY);
        refused(Reason.QUOTA, "bytes", () -> files.close(handle));
        limit(ANY, ANY);

        refused(Reason.FAILED, "were not stored", () -> files.change(temporary, time(1000)));
        refused(Reason.FAILED, "were not stored", () -> files.rename(temporary, FILE, true));
        refused(Reason.FAILED, "were not stored", () -> files.rename(temporary.parent(), NEW, true));
        assertThat(stored()).isEqualTo("old");

        put(files, temporary, REPLACE, 0, "newer");
        files.rename(temporary, FILE, true);
        assertThat(stored()).isEqualTo("newer");
    }

    private static List<FileEntry> listed(SftpFiles files) throws FileException {
        String folder = files.openFolder(new SftpPath("box", ""));
        List<FileEntry> all = new ArrayList<>();
        for (List<FileEntry> next = files.nextEntries(folder); !next.isEmpty(); next = files.nextEntries(folder)) {
            all.addAll(next);
        }
        return all;
    }

    private static OpenFile.Change time(long seconds) {
        return new OpenFile.Change(null, Instant.ofEpochSecond(seconds));
    }

    /** The times in the metadata of the versions of a key, from the newest on. */
    private List<String> timesOfVersions(String path) {
        String[] names = path.split("/", -1);
        return s3.bridged().listObjectVersions(list -> list.bucket(names[0]).prefix(names[1])).versions().stream()
                .map(version -> s3.bridged()
                        .headObject(head -> head.bucket(names[0]).key(names[1]).versionId(version.versionId()))
                        .metadata()
                        .getOrDefault("mtime", "none"))
                .toList();
    }

    @Test
    void aTimeJoinsItsUploadAndMakesAVersionOnlyLater() throws Exception {
        s3.ok("PUT", "/box?versioning", "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
        store.gateway = store.newGateway();
        SftpFiles files = ann();
        String handle = begin(files, NEW, REPLACE, 0, "new");
        files.change(handle, time(1000));
        files.close(handle);
        assertThat(timesOfVersions("box/new")).containsExactly("1000");

        ann().change(NEW, time(2000));
        assertThat(timesOfVersions("box/new")).containsExactly("2000");

        store.pass(Duration.ofMinutes(2));
        files.change(NEW, time(2000));
        files.change(NEW, time(3000));
        assertThat(timesOfVersions("box/new")).containsExactly("3000", "2000");

        files.rename(NEW, FILE, true);
        assertThat(ann().describe(FILE).modified().getEpochSecond()).isEqualTo(3000);
        assertThat(stored()).isEqualTo("new");

        put(files, FILE, APPEND, 3, "er");
        assertThat(ann().describe(FILE).modified().getEpochSecond()).isEqualTo(store.now() / 1000);
    }

    @Test
    void aLockedVersionKeepsItsMetadata() throws Exception {
        s3.ok("PUT", "/safe", "", "x-amz-bucket-object-lock-enabled", "true");
        s3.ok("PUT", "/safe/file", "kept", "x-amz-object-lock-legal-hold", "ON");

        ann().change(new SftpPath("safe", "file"), time(1000));

        assertThat(timesOfVersions("safe/file")).containsExactly("1000", "none");
    }

    @Test
    void aDefaultRetentionTakesAFileWithoutADigest() throws Exception {
        s3.ok("PUT", "/safe", "", "x-amz-bucket-object-lock-enabled", "true");
        String rule = "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>"
                + "<Mode>GOVERNANCE</Mode><Days>1</Days></DefaultRetention></Rule></ObjectLockConfiguration>";
        s3.ok("PUT", "/safe?object-lock", rule);

        put(ann(), new SftpPath("safe", "file"), REPLACE, 0, "kept");

        assertThat(s3.ok("GET", "/safe/file", "").text()).isEqualTo("kept");
        assertThat(s3.ok("GET", "/safe/file?retention", "").text()).contains("GOVERNANCE");
    }

    @Test
    void listingsShowTheTimesThatRcloneStoresToThoseWhoMayReadThem() throws Exception {
        s3.ok("PUT", "/box/a", "", "x-amz-meta-mtime", "1600000000.123456789");
        s3.ok("PUT", "/box/b", "", "x-amz-meta-mtime", "yesterday");
        s3.ok("PUT", "/box/c", "", "x-amz-meta-mtime", "9999999999");
        s3.ok("PUT", "/box/d", "", "x-amz-meta-mtime", "1600000000");
        s3.ok(
                "PUT",
                "/box?policy",
                MemoryGateways.policy(
                        "{'Effect':'Deny','Principal':'*','Action':'s3:GetObject','Resource':'arn:aws:s3:::box/d'}"));
        long now = store.now() / 1000;

        assertThat(listed(ann()))
                .map(entry -> entry.modified().getEpochSecond())
                .containsExactly(1_600_000_000L, now, (1L << 32) - 1, now, now);
    }

    @Test
    void aTimeIsRefusedForAMissingFileAndForTheOldBytesOfABrokenUpload() throws Exception {
        begin(ann(), FILE, REPLACE, 0, "NEW F");
        s3.ok("PUT", "/box/folder/", "");

        refused(Reason.FAILED, "unfinished", () -> ann().change(FILE, time(1000)));
        refused(Reason.NOT_FOUND, "no such file", () -> ann().change(NEW, time(1000)));
        ann().change(new SftpPath("box", "folder"), time(1000));
        assertThat(ann().describe(FILE).size()).isZero();
    }

    @Test
    void theFreeSpaceIsTheRoomOfTheQuota() throws Exception {
        limit(10, ANY);
        store.gateway = store.newGateway();

        assertThat(ann().space(FILE)).isEqualTo(new Space(3, 1, 7));
    }

    @Test
    void anotherAccountLearnsNothingOfTheOwnersQuota() throws Exception {
        Wiring.find(store.gateway, Quotas.class)
                .set(
                        new QuotaHolder.OfAccount(s3.account.id()),
                        new QuotaLimits(new Quantity(10, ANY), ANY, 0, QuotaLimits.Authority.OPERATOR));
        Account guest = store.newAccount("guest").account;
        s3.ok(
                "PUT",
                "/box?policy",
                MemoryGateways.policy("{'Effect':'Allow','Principal':{'AWS':'" + guest.id()
                        + "'},'Action':'s3:ListBucket','Resource':'arn:aws:s3:::box'}"));
        store.gateway = store.newGateway();

        assertThat(ann().space(FILE).free()).isEqualTo(7);
        assertThat(session(store.gateway, guest, "guest").space(FILE)).isEqualTo(new Space(3, 1, 1L << 50));
    }

    @Test
    void policiesNamesAndMissingBucketsRefuseTheOpen() throws Exception {
        store.set("box", Switch.KEY_NAMING, Choices.KeyNaming.STRICT);
        s3.ok("PUT", "/box?policy", """
                {"Version":"2012-10-17","Statement":[{"Effect":"Deny","Principal":"*","Action":"s3:PutObject","Resource":"arn:aws:s3:::box/*",
                "Condition":{"Null":{"s3:if-none-match":"true"},"Bool":{"s3:ObjectCreationOperation":"true"}}}]}""");

        refused(Reason.DENIED, "Access Denied", () -> ann().openForWriting(FILE, REPLACE));
        refused(Reason.FAILED, "backslash", () -> ann().openForWriting(new SftpPath("box", "a\\b"), IN_PLACE));
        refused(Reason.NOT_FOUND, "bucket", () -> ann().openForWriting(new SftpPath("none", "a"), REPLACE));
        put(ann(), NEW, IN_PLACE, 0, "allowed");

        assertThat(ann().describe(FILE).size()).isEqualTo(3);
        assertThat(uploads()).doesNotContain("<Upload>");
    }

    @Test
    void anAppendToAFileThatCannotBeReadIsRefusedAtItsFirstWrite() throws Exception {
        store.set("box", Switch.ACCESS_MODE, Choices.AccessMode.WRITE_ONLY);

        assertThatThrownBy(() -> begin(ann(), FILE, APPEND, 3, "er")).hasMessageContaining("cannot be read");
        put(ann(), FILE, IN_PLACE, 0, "whole");
    }

    @Test
    void aQuotaRefusesTheFirstStepThatDoesNotFitAndCountsTheReplacedFile() throws Exception {
        limit(10, 1);
        SftpFiles files = ann();
        refused(Reason.QUOTA, "objects", () -> files.openForWriting(NEW, REPLACE));

        String tooLong = begin(files, FILE, REPLACE, 0, "0123456789");
        refused(Reason.QUOTA, "bytes", () -> files.write(tooLong, 10, new byte[1]));
        refused(Reason.QUOTA, "bytes", () -> files.close(tooLong));
        refused(Reason.QUOTA, "bytes", () -> files.change(files.openForWriting(FILE, REPLACE), size(11)));
        assertThat(stored()).isEqualTo("old");

        put(ann(), FILE, REPLACE, 0, "0123456789");
        assertThat(stored()).isEqualTo("0123456789");
    }

    @Test
    void aSlowUploadLearnsAtAWriteThatAnotherWriterHasTakenItsRoomOrItsFile() throws Exception {
        limit(10, ANY);
        SftpFiles files = ann();
        String created = begin(files, NEW, REPLACE, 0, "0123");
        String appended = begin(files, FILE, APPEND, 3, "er");
        s3.ok("PUT", "/box/file", "01234567");
        store.pass(Duration.ofSeconds(5));

        refused(Reason.QUOTA, "bytes", () -> files.write(created, 4, new byte[1]));
        refused(Reason.CHANGED, "", () -> files.write(appended, 5, new byte[1]));
    }

    @Test
    void aReplacementWhoseRecordTakesTheLastObjectOfAQuotaIsRefusedBeforeItsClose() throws Exception {
        limit(ANY, 2);
        s3.ok("PUT", "/box?versioning", "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
        store.gateway = store.newGateway();

        refused(Reason.QUOTA, "objects", () -> ann().openForWriting(FILE, REPLACE));
        refused(Reason.QUOTA, "objects", () -> begin(ann(), FILE, IN_PLACE, 0, "NEW"));
        assertThat(uploads()).doesNotContain("<Upload>");

        limit(ANY, 3);
        put(ann(), FILE, REPLACE, 0, "NEW");
        assertThat(stored()).isEqualTo("NEW");
    }

    /** This store has no volumes, so it takes only the objects that fit into the metadata. */
    @Test
    void aSizeThatTheProtocolOrTheVolumesCannotTakeIsRefusedAtItsWrite() {
        refused(Reason.TOO_LARGE, "too large", () -> begin(ann(), NEW, REPLACE, 1L << 40, "x"));
        refused(Reason.FAILED, "", () -> begin(ann(), NEW, REPLACE, 16 << 10, "x"));
    }

    @Test
    void aCheckTellsTheRoomAndStartsNoUpload() throws Exception {
        limit(10, ANY);

        FakeExchange object = s3.ok("POST", "/box/file?uploads", "", UploadCheck.HEADER, "object=1");
        FakeExchange parts = s3.ok("POST", "/box/file?uploads", "", UploadCheck.HEADER, "parts=1");

        assertThat(object.headers().first(UploadCheck.ROOM_HEADER)).isEqualTo("10");
        assertThat(parts.headers().first(UploadCheck.ROOM_HEADER)).isEqualTo("7");
        assertThat(s3.send("POST", "/box/file?uploads", "", UploadCheck.HEADER, "parts=-1")
                        .status())
                .isEqualTo(400);
        assertThat(s3.send("POST", "/box/file?uploads", "", UploadCheck.HEADER, "object=0", "If-None-Match", "*")
                        .status())
                .isEqualTo(412);
        assertThat(uploads()).doesNotContain("<Upload>");
    }
}
