package io.coffer.metaserver.state.search;

import com.google.protobuf.ByteString;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.search.Search;
import io.coffer.common.metadata.search.SearchPosition;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.proto.metadata.SearchMessages;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.CRC32C;

/**
 * The tables and row keys of search indexes. See {@code docs/internals/formats/search-index.md}.
 *
 * <p>A term is a short encoding of one property of an object. Different properties can have one term, because every candidate is checked against its object.
 */
final class SearchRows {
    /** By key: the terms under which it has {@link #ENTRIES}. */
    static final Table<SearchMessages.SearchTermsRow> TERMS =
            Table.ofMessages(Family.RECLAIM, SearchMessages.SearchTermsRow.parser(), row -> row, row -> row);

    /** By term and key. */
    static final Table<Boolean> ENTRIES = new Table<>(Family.RECLAIM, ScalarRows.PRESENT);

    static final byte SIZE = 1;
    static final byte TIME = 2;
    static final byte TAG = 5;
    static final byte USER_METADATA = 6;

    private static final byte NAME = 3;
    private static final byte EXTENSION = 4;
    private static final byte MANY_PAIRS = 7;
    private static final byte TERMS_PART = 0x30;
    private static final byte ENTRIES_PART = 0x31;
    private static final int HEAD_BYTES = 1 + Long.BYTES;

    /** The length of every term but a name. */
    private static final int TERM_BYTES = 1 + Long.BYTES;

    private static final int MAX_NAME_BYTES = 48;

    /** The bytes that the entries for the tags and metadata of one object may take. Each of them repeats the key. */
    private static final int MAX_PAIR_BYTES = 8 << 10;

    /** The bytes that an entry is charged beside its key. */
    private static final int ENTRY_OVERHEAD = 32;

    private SearchRows() {}

    static byte[] terms(BucketId bucket, String key) {
        return row(TERMS_PART, bucket, new byte[0], key);
    }

    static String keyOfTerms(byte[] row) {
        return Keys.text(row, HEAD_BYTES);
    }

    /** With an empty key, the start of all entries whose terms begin with these bytes. */
    static byte[] entry(BucketId bucket, byte[] term, String key) {
        return row(ENTRIES_PART, bucket, term, key);
    }

    static String keyOfEntry(byte[] row) {
        if (row[HEAD_BYTES] != NAME) {
            return Keys.text(row, HEAD_BYTES + TERM_BYTES);
        }
        int end = HEAD_BYTES;
        while (row[end] != 0) {
            end++;
        }
        return Keys.text(row, end + 1);
    }

    /** The position of an entry for a size or a time. */
    static SearchPosition positionOfEntry(byte[] row) {
        return new SearchPosition(ByteBuffer.wrap(row).getLong(HEAD_BYTES + 1), keyOfEntry(row));
    }

    private static byte[] row(byte part, BucketId bucket, byte[] term, String key) {
        byte[] text = Keys.utf8(key);
        return ByteBuffer.allocate(HEAD_BYTES + term.length + text.length)
                .put(part)
                .putLong(bucket.value())
                .put(term)
                .put(text)
                .array();
    }

    /**
     * All terms of an object, ascending.
     *
     * @param bounded whether {@link #manyPairs} replaces the terms of tags and metadata that would take too much space
     */
    static Set<ByteString> termsOf(String key, StoredVersion object, boolean bounded) {
        List<byte[]> terms = new ArrayList<>();
        String name = Search.nameOf(key);
        terms.add(ranked(SIZE, SearchPosition.rankOf(object.size())));
        terms.add(ranked(TIME, SearchPosition.rankOf(object.modifiedMillis())));
        terms.add(name(name));
        if (name.contains(".")) {
            terms.add(extension(name));
        }
        List<byte[]> pairs = new ArrayList<>();
        object.attributes().tags().forEach((tag, value) -> pairs.add(pair(TAG, tag, value)));
        if (!Search.hidesMetadata(object.attributes())) {
            object.attributes().userMetadata().forEach((entry, value) -> pairs.add(pair(USER_METADATA, entry, value)));
        }
        boolean tooMany = bounded && pairs.size() * (Keys.utf8(key).length + ENTRY_OVERHEAD) > MAX_PAIR_BYTES;
        terms.addAll(tooMany ? List.of(manyPairs()) : pairs);
        Set<ByteString> sorted = new TreeSet<>(ByteString.unsignedLexicographicalComparator());
        terms.forEach(term -> sorted.add(ByteString.copyFrom(term)));
        return sorted;
    }

    /** The term of the objects that are candidates for every condition on tags or metadata. */
    static byte[] manyPairs() {
        return ranked(MANY_PAIRS, 0);
    }

    static byte[] ranked(byte kind, long rank) {
        return ByteBuffer.allocate(TERM_BYTES).put(kind).putLong(rank).array();
    }

    static byte[] name(String name) {
        return Keys.after(namesFrom(name));
    }

    /** The beginning of the terms of all names that begin with a text. */
    static byte[] namesFrom(String start) {
        byte[] text = Keys.utf8(start.replace('\0', '\1'));
        int length = Math.min(text.length, MAX_NAME_BYTES);
        return ByteBuffer.allocate(1 + length).put(NAME).put(text, 0, length).array();
    }

    /** The term for the text after the last dot. */
    static byte[] extension(String name) {
        return pair(EXTENSION, "", name.substring(name.lastIndexOf('.') + 1));
    }

    static byte[] pair(byte kind, String name, String value) {
        return ByteBuffer.allocate(TERM_BYTES)
                .put(pairsNamed(kind, name))
                .putInt(hash(value))
                .array();
    }

    /** The beginning of the terms of a name with any value. */
    static byte[] pairsNamed(byte kind, String name) {
        return ByteBuffer.allocate(1 + Integer.BYTES)
                .put(kind)
                .putInt(hash(name))
                .array();
    }

    private static int hash(String text) {
        CRC32C crc = new CRC32C();
        crc.update(Keys.utf8(text));
        return (int) crc.getValue();
    }
}
