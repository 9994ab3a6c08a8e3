package io.coffer.gateway.feature.rewrap;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.encryption.FindSeals;
import io.coffer.common.metadata.encryption.GroupRewrap;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.common.metadata.encryption.RenewSeals;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.encryption.SealRenewal;
import io.coffer.common.metadata.encryption.SealTable;
import io.coffer.common.metadata.encryption.SealedContent;
import io.coffer.common.metadata.encryption.SealedRow;
import io.coffer.common.metadata.encryption.SealsPage;
import io.coffer.common.metadata.encryption.SealsReply;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.payload.DataKeys;
import io.coffer.gateway.store.payload.SealRenewer;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes over the rows of one group, a page at a time. Parts and pieces don't say in which encryption context they were sealed, and nearly
 * all are in none: where that doesn't open them, the versions and uploads that they belong to say it. Used by one thread.
 */
final class GroupPass {
    private static final Logger LOG = LoggerFactory.getLogger(GroupPass.class);
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    /** The tables that need no encryption context come before those that supply contexts. */
    private static final List<SealTable> ORDER =
            List.of(SealTable.PARTS, SealTable.PIECES, SealTable.OBJECTS, SealTable.VERSIONS, SealTable.UPLOADS);

    private final MetadataService metadata;
    private final KeyStore keys;
    private final SecureRandom random;
    private final MasterKey key;
    private final int below;
    private final GroupId group;
    private long renewed;
    private long scanned;
    private long found;
    private long left;

    /**
     * @param key as it is now
     * @param below its versions before this one are replaced by its newest
     */
    GroupPass(KeyRewraps.Dependencies dependencies, MasterKey key, int below, GroupId group) {
        this.metadata = dependencies.metadata();
        this.keys = dependencies.keys();
        this.random = dependencies.random();
        this.key = key;
        this.below = below;
        this.group = group;
    }

    /** Seals that were replaced. */
    long renewed() {
        return renewed;
    }

    /** Rows that were looked at. */
    long scanned() {
        return scanned;
    }

    /** Goes on by one page, and returns how far it is then. */
    GroupRewrap step(GroupRewrap at, int rows) throws RequestException, RefusedException {
        if (at.pass() == 0) {
            return at.nextPass(submit(List.of()).moved());
        }
        SealsPage page = ask(at.table(), NOTHING, at.after(), rows);
        renew(at.table(), page.rows(), null);
        long searched = 0;
        if (at.left() > 0) {
            searched = renew(page.contents(), null);
        }
        GroupRewrap now = at.plus(page.scanned(), page.estimate(), found, left - searched);
        if (page.last().hasRemaining()) {
            return now.at(at.table(), page.last());
        }
        int next = ORDER.indexOf(at.table()) + 1;
        if (next < ORDER.size()) {
            return now.at(ORDER.get(next), NOTHING);
        }
        return now.found() == 0 && page.moved() == at.moved() ? now.cleaned() : now.nextPass(page.moved());
    }

    private SealsPage ask(SealTable table, ByteBuffer prefix, ByteBuffer after, int rows)
            throws RequestException, RefusedException {
        SealsPage page = metadata.query(group, new FindSeals(key.id(), below, table, prefix, after, rows));
        scanned += page.scanned();
        return page;
    }

    private SealsReply submit(List<SealRenewal> renewals) throws RequestException, RefusedException {
        SealsReply reply = metadata.submit(group, new RenewSeals(key.id(), below, renewals));
        renewed += reply.replaced();
        return reply;
    }

    /**
     * Renews what rows consist of in the context that these rows tell.
     *
     * @param outer the encryption of the enclosing version, if there is one
     * @return seals
     */
    private long renew(List<SealedContent> contents, @Nullable Encryption outer)
            throws RequestException, RefusedException {
        long before = renewed;
        for (SealedContent content : contents) {
            Encryption encryption = content.encryption() == null ? outer : content.encryption();
            if (encryption != null && encryption.key().equals(key.arn())) {
                renew(content, encryption);
            }
        }
        return renewed - before;
    }

    private void renew(SealedContent content, Encryption encryption) throws RequestException, RefusedException {
        long foundBefore = found;
        long leftBefore = left;
        ByteBuffer after = NOTHING;
        do {
            SealsPage page = ask(content.table(), content.prefix(), after, Query.MAX_PAGE);
            renew(content.table(), page.rows(), encryption);
            renew(page.contents(), encryption);
            after = page.last();
        } while (after.hasRemaining());
        // They were counted where they lie.
        found = foundBefore;
        left = leftBefore;
    }

    private void renew(SealTable table, List<SealedRow> rows, @Nullable Encryption known)
            throws RequestException, RefusedException {
        List<SealRenewal> renewals = new ArrayList<>();
        int seals = 0;
        for (SealedRow row : rows) {
            Encryption encryption = row.encryption() == null ? known : row.encryption();
            String context = encryption == null ? "" : encryption.context();
            SealRenewer renewer = new SealRenewer(
                    new DataKeys(name -> keys.wrapping(name, context)), keys.wrapping(key, context), random);
            List<SealRenewal.Pair> pairs = new ArrayList<>();
            for (Seal before : row.seals()) {
                found++;
                try {
                    pairs.add(new SealRenewal.Pair(before, renewer.renew(before)));
                } catch (GeneralSecurityException e) {
                    left++;
                    LOG.debug("cannot unwrap a data key in {} of group {}: {}", table, group.value(), e.getMessage());
                    continue;
                }
                if (++seals == RenewSeals.MAX_RENEWALS) {
                    renewals.add(new SealRenewal(table, row.row(), pairs));
                    submit(renewals);
                    renewals.clear();
                    pairs.clear();
                    seals = 0;
                }
            }
            if (!pairs.isEmpty()) {
                renewals.add(new SealRenewal(table, row.row(), pairs));
            }
        }
        if (!renewals.isEmpty()) {
            submit(renewals);
        }
    }
}
