package io.coffer.metaserver.state.listing;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.DeleteReply;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.ObjectsPage;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.VersionsPage;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.metadata.upload.UploadQuery;
import io.coffer.common.metadata.upload.UploadsPage;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.state.listing.ListingModel.Ask;
import io.coffer.metaserver.state.listing.ListingModel.Line;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random keys of few letters, so that prefixes, delimiters and neighbours meet, against the rules of S3 in plain collections. */
@NullMarked
@Tag(Suite.UPGRADE)
@Tag(Suite.QUICK)
class ListingSeededTest {
    private static final int ROUNDS = 8;
    private static final int CHANGES = 60;
    private static final int PAGES = 60;

    /** Among them the lowest byte, a prefix of another's UTF-8 end, and two whose order in UTF-16 is the other way round. */
    private static final String[] LETTERS = {"a", "b", "/", "\0", "\u0001", "é", "\uFFFD", "😀", "😁"};

    private static final String[] DELIMITERS = {"", "", "/", "/", "a", "//", "a/", "\0", "😀", "b/a"};
    private static final String SPLIT = "b/";

    /** Deleted rows after which a listing stops: few, but as many as RocksDB needs to get past a row that was written often. */
    private static final int STEPS = 20;

    private final long seed = Seeds.one();
    private final SplittableRandom random = new SplittableRandom(seed);
    private final ListingModel model = new ListingModel();

    /** Versions that were deleted: a listing may have to continue behind one. */
    private final List<Line> gone = new ArrayList<>();

    /** Where a listing continues behind a null version that is gone: at its key. */
    private static final String GONE_NULL = "";

    /** A partition of all keys, and partitions of the keys before and after a split. */
    private final List<Part> parts =
            List.of(new Part(3, "", ""), new Part(4, "", SPLIT), new Part(5, SPLIT, ""), new Part(6, "a\0", "😀"));

    private int stops;

    private record Part(long id, String start, String end) {
        PartitionRef ref() {
            return new PartitionRef(TestGroup.BUCKET, new PartitionId(id), 1);
        }
    }

    @Test
    void pagesAreWhatTheModelSays(@TempDir Path directory) throws RefusedException {
        try (TestGroup group = TestGroup.bucket(directory)) {
            for (Part part : parts) {
                group.execute(TestValues.openPartition(
                        TestGroup.BUCKET,
                        new Partition(new PartitionId(part.id()), part.start(), part.end(), new GroupId(1), 1)));
            }
            group.stopListingsAfter(STEPS);
            for (int round = 0; round < ROUNDS; round++) {
                for (int i = 0; i < CHANGES; i++) {
                    change(group);
                }
                leaveDeletedRows(group);
                if (random.nextInt(3) == 0) {
                    group.machine().flush();
                }
                for (int i = 0; i < PAGES; i++) {
                    checkPages(group, round);
                }
            }
            assertThat(stops)
                    .as("seed %d: listings that were answered in parts", seed)
                    .isPositive();
        }
    }

    /** Neighbours that come and go: a listing has to step over what RocksDB keeps of them. */
    private void leaveDeletedRows(TestGroup group) throws RefusedException {
        String start = LETTERS[random.nextInt(LETTERS.length)] + word(2) + "z";
        for (int i = 0; i < 2 * STEPS; i++) {
            String key = start + i;
            for (int version = 0; version < 2; version++) {
                group.execute(TestGroup.put(key, "x", WriteCondition.NONE, Versioning.ENABLED));
            }
            UploadId upload = group.upload();
            group.execute(createUpload(key, upload));
            group.execute(new UploadCommand.AbortUpload(TestGroup.PARTITION, key, upload));
            for (int version = 0; version < 2; version++) {
                VersionId newest = group.get(key).version().version();
                group.execute(TestGroup.delete(key, new VersionSelector.Exact(newest), Versioning.ENABLED));
            }
        }
    }

    private static UploadCommand.CreateUpload createUpload(String key, UploadId upload) {
        return new UploadCommand.CreateUpload(
                TestGroup.PARTITION, key, upload, TestGroup.OWNER, TestGroup.OWNER, ObjectAttributes.EMPTY, null, null);
    }

    private String word(int most) {
        StringBuilder word = new StringBuilder();
        for (int letters = random.nextInt(most + 1); letters > 0; letters--) {
            word.append(LETTERS[random.nextInt(LETTERS.length)]);
        }
        return word.toString();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void change(TestGroup group) throws RefusedException {
        group.pass(random.nextInt(3));
        String key = LETTERS[random.nextInt(LETTERS.length)] + word(3);
        Versioning versioning = Versioning.values()[random.nextInt(3)];
        List<ListingModel.Version> versions = model.versions(key);
        switch (random.nextInt(8)) {
            case 0, 1, 2, 3 -> {
                PutReply reply = group.execute(TestGroup.put(key, "x", WriteCondition.NONE, versioning));
                model.put(key, reply.version(), versioning);
            }
            case 4 -> {
                // History is never deleted unasked, whatever the bucket's state.
                DeleteReply reply = group.execute(TestGroup.delete(key, null, versioning));
                model.delete(key, versioning, reply.version());
            }
            case 5 -> {
                if (!versions.isEmpty()) {
                    VersionId id = pick(versions).id();
                    group.execute(TestGroup.delete(key, new VersionSelector.Exact(id), versioning));
                    model.deleteVersion(key, id);
                    gone.add(new Line(key, ListingModel.rank(id), ""));
                }
            }
            case 6 -> {
                UploadId upload = group.upload();
                group.execute(createUpload(key, upload));
                model.addUpload(key, upload);
            }
            default -> {
                if (!model.uploads(key).isEmpty()) {
                    UploadId upload = pick(List.copyOf(model.uploads(key)));
                    group.execute(new UploadCommand.AbortUpload(TestGroup.PARTITION, key, upload));
                    model.removeUpload(key, upload);
                }
            }
        }
    }

    private void checkPages(TestGroup group, int round) throws RefusedException {
        Part part = pick(parts);
        Ask ask = new Ask(
                part.start(),
                part.end(),
                word(2),
                DELIMITERS[random.nextInt(DELIMITERS.length)],
                random.nextBoolean() ? "" : word(4),
                null,
                random.nextInt(4) == 0 ? Query.MAX_PAGE : random.nextInt(7));
        String as = ListingModel.visible("seed %d, round %d, %s".formatted(seed, round, ask));
        switch (random.nextInt(3)) {
            case 0 -> checkPages(as, ask, model.objectLines(), next -> objects(group, part, next));
            case 1 -> {
                List<Line> lines = model.versionLines();
                checkPages(as, atVersion(ask, lines), lines, next -> versions(group, part, next));
            }
            default -> {
                List<Line> lines = model.uploadLines();
                checkPages(as, at(ask, lines), lines, next -> uploads(group, part, next));
            }
        }
    }

    /** Often begins at a line instead. */
    private Ask at(Ask ask, List<Line> lines) {
        if (lines.isEmpty() || random.nextInt(3) > 0) {
            return ask;
        }
        Line line = pick(lines);
        return next(ask, line.key(), line.rank());
    }

    private Ask atVersion(Ask ask, List<Line> lines) {
        if (gone.isEmpty() || random.nextInt(4) > 0) {
            return at(ask, lines);
        }
        Line line = pick(gone);
        boolean hasNull = model.versions(line.key()).stream().anyMatch(ListingModel.Version::isNull);
        return next(ask, line.key(), hasNull || random.nextBoolean() ? line.rank() : GONE_NULL);
    }

    private static Ask next(Ask ask, String after, @Nullable String afterRank) {
        return new Ask(ask.start(), ask.end(), ask.prefix(), ask.delimiter(), after, afterRank, ask.limit());
    }

    /** A page, and where the one behind it begins. */
    private record Answer(
            ListingModel.Page page, String last, @Nullable String lastRank) {}

    private void checkPages(String as, Ask first, List<Line> lines, Asker asker) throws RefusedException {
        Ask ask = first;
        List<String> walked = new ArrayList<>();
        Answer answer;
        do {
            answer = asker.ask(ask);
            assertThat(answer.page())
                    .as("%s: %s", as, ListingModel.visible(ask.toString()))
                    .isEqualTo(ListingModel.page(lines, ask));
            walked.addAll(answer.page().entries());
            ask = next(ask, answer.last(), answer.lastRank());
        } while (answer.page().truncated());
        if (first.limit() > 0) {
            Ask all = new Ask(
                    first.start(),
                    first.end(),
                    first.prefix(),
                    first.delimiter(),
                    first.after(),
                    first.afterRank(),
                    Integer.MAX_VALUE);
            assertThat(walked).as(as).isEqualTo(ListingModel.page(lines, all).entries());
        }
    }

    private interface Asker {
        Answer ask(Ask ask) throws RefusedException;
    }

    /** The part of a page that one reply holds. */
    private record Answered<T>(List<Entry<T>> entries, boolean truncated, ByteBuffer resume) {}

    private interface InParts<T> {
        Answered<T> ask(int limit, @Nullable ByteBuffer resume) throws RefusedException;
    }

    /** A page at once, or in as many parts as it is answered. */
    private <T> Answered<T> whole(int limit, InParts<T> asker) throws RefusedException {
        if (limit == 0 || random.nextInt(3) == 0) {
            return asker.ask(limit, null);
        }
        List<Entry<T>> entries = new ArrayList<>();
        ByteBuffer resume = Query.BEGIN;
        while (true) {
            int room = limit - entries.size();
            Answered<T> part = asker.ask(Math.max(1, room), resume);
            if (room == 0 && !part.entries().isEmpty()) {
                return new Answered<>(entries, true, Query.BEGIN);
            }
            entries.addAll(part.entries());
            if (!part.resume().hasRemaining()) {
                return new Answered<>(entries, part.truncated(), Query.BEGIN);
            }
            stops++;
            resume = part.resume();
        }
    }

    private Answer objects(TestGroup group, Part part, Ask ask) throws RefusedException {
        Answered<ObjectVersion> page = whole(ask.limit(), (limit, resume) -> {
            ObjectsPage one = group.ask(new ObjectQuery.ListObjects(
                    part.ref(), ask.prefix(), ask.delimiter(), ask.after(), limit, false, resume));
            return new Answered<>(one.entries(), one.truncated(), one.resume());
        });
        return new Answer(
                new ListingModel.Page(texts(page.entries(), ListingSeededTest::text), page.truncated()),
                last(page.entries(), ObjectVersion::key),
                null);
    }

    private Answer versions(TestGroup group, Part part, Ask ask) throws RefusedException {
        Answered<ObjectVersion> page = whole(ask.limit(), (limit, resume) -> {
            VersionsPage one = group.ask(new ObjectQuery.ListVersions(
                    part.ref(), ask.prefix(), ask.delimiter(), ask.after(), selector(ask), limit, false, resume));
            return new Answered<>(one.entries(), one.truncated(), one.resume());
        });
        ObjectVersion last = lastItem(page.entries());
        return new Answer(
                new ListingModel.Page(texts(page.entries(), ListingSeededTest::text), page.truncated()),
                last(page.entries(), ObjectVersion::key),
                last == null ? null : ListingModel.rank(last.version()));
    }

    private @Nullable VersionSelector selector(Ask ask) {
        if (ask.afterRank() == null) {
            return null;
        }
        if (ask.afterRank().equals(GONE_NULL)) {
            return VersionSelector.NULL;
        }
        VersionId id = ListingModel.versionOf(ask.afterRank());
        boolean isNull = model.versions(ask.after()).stream()
                .anyMatch(version -> version.isNull() && version.id().equals(id));
        return isNull ? VersionSelector.NULL : new VersionSelector.Exact(id);
    }

    private Answer uploads(TestGroup group, Part part, Ask ask) throws RefusedException {
        UploadId after = ask.afterRank() == null ? null : UploadId.parse(ask.afterRank());
        Answered<Upload> page = whole(ask.limit(), (limit, resume) -> {
            UploadsPage one = group.ask(new UploadQuery.ListUploads(
                    part.ref(), ask.prefix(), ask.delimiter(), ask.after(), after, limit, resume));
            return new Answered<>(one.entries(), one.truncated(), one.resume());
        });
        Upload last = lastItem(page.entries());
        return new Answer(
                new ListingModel.Page(
                        texts(page.entries(), upload -> ListingModel.text(upload.key(), upload.id())),
                        page.truncated()),
                last(page.entries(), Upload::key),
                last == null ? null : last.id().toString());
    }

    private static String text(ObjectVersion version) {
        return ListingModel.text(
                version.key(), version.version(), version.nullVersion(), version.deleteMarker(), version.latest());
    }

    private static <T> List<String> texts(List<Entry<T>> entries, Function<T, String> text) {
        List<String> texts = new ArrayList<>();
        for (Entry<T> entry : entries) {
            texts.add(
                    switch (entry) {
                        case Entry.Item<T>(T value) -> text.apply(value);
                        case Entry.CommonPrefix<T>(String prefix) -> ListingModel.visible(prefix);
                    });
        }
        return texts;
    }

    private static <T> @Nullable T lastItem(List<Entry<T>> entries) {
        return !entries.isEmpty() && entries.getLast() instanceof Entry.Item<T>(T value) ? value : null;
    }

    private static <T> String last(List<Entry<T>> entries, Function<T, String> key) {
        return entries.isEmpty()
                ? ""
                : switch (entries.getLast()) {
                    case Entry.Item<T>(T value) -> key.apply(value);
                    case Entry.CommonPrefix<T>(String prefix) -> prefix;
                };
    }
}
