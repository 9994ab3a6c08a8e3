package io.coffer.gateway.feature.replication.adopt;

import io.coffer.common.checksum.Checksummer;
import io.coffer.common.checksum.Md5;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.upload.ObjectPart;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.link.OwnSite;
import io.coffer.gateway.feature.replication.transfer.Attempts;
import io.coffer.gateway.feature.replication.transfer.Pace;
import io.coffer.gateway.feature.replication.transfer.Piece;
import io.coffer.gateway.store.object.IncomingBody;
import io.coffer.gateway.store.object.NewObject;
import io.coffer.gateway.store.object.NewPart;
import io.coffer.gateway.store.object.Replicas;
import io.coffer.gateway.store.object.WriteEncryption;
import io.coffer.gateway.store.payload.ExpectedDigests;
import io.coffer.gateway.store.payload.StreamBody;
import io.coffer.gateway.store.placement.BackgroundRoom;
import io.coffer.gateway.store.remote.RemoteException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Copies the absent bytes of one version, and proves them before the version gets them: their MD5 is the old store's ETag, or else a second read gives
 * the same bytes. An object in parts continues where an earlier attempt has ended.
 *
 * @param forClient whether a request needs the bytes, so that they may take the room that is kept for clients
 */
record Filling(OldBucket old, ObjectVersion version, Pace pace, boolean forClient) {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final HexFormat HEX = HexFormat.of();

    /** Returns normally if the version has its bytes or is gone, whoever has brought that about. */
    void run() throws IOException, RequestException {
        try {
            copy();
        } catch (RemoteException e) {
            if (!old.dropIfGone(version, e)) {
                throw e;
            }
        } catch (RequestException e) {
            ObjectVersion now = old.site()
                    .objects()
                    .versions()
                    .find(old.bucket(), version.key(), new VersionSelector.Exact(version.version()));
            if (now != null && now.provenance().absent()) {
                throw e;
            }
        }
    }

    private void copy() throws IOException, RequestException {
        OwnSite site = old.site();
        WriteEncryption encryption = site.encryption().ofOwnWrite(old.bucket());
        if (encryption.encryption() == null && version.attributes().encryption() != null) {
            encryption = site.encryption().ofReplica(old.bucket(), Encryption.STORE_KEY, false, null);
        }
        NewObject object = new NewObject(
                old.bucket(),
                version.key(),
                version.owner(),
                version.attributes(),
                encryption,
                WriteCondition.NONE,
                site.switches().ofBucket(old.bucket()));
        List<Long> sizes = partSizes();
        if (sizes.isEmpty() && version.size() <= Piece.BYTES) {
            Attempts.repeating(() -> whole(object));
        } else {
            inParts(object, sizes.isEmpty() ? Piece.cut(version.size()) : Piece.ofSizes(sizes), sizes.size());
        }
    }

    /** Empty if the object has no parts, or the old store does not tell them. */
    private List<Long> partSizes() throws RemoteException {
        List<Long> sizes = new ArrayList<>();
        long left = version.size();
        try {
            while (sizes.size() < version.parts() && left >= 0) {
                sizes.add(old.partSize(version, sizes.size() + 1));
                left -= sizes.getLast();
                pace.progressed();
            }
        } catch (RemoteException e) {
            if (e.status() / 100 != 4 && e.status() != RequestError.NOT_IMPLEMENTED.status()) {
                throw e;
            }
        }
        return left == 0 && sizes.size() == version.parts() ? sizes : List.of();
    }

    private ObjectVersion whole(NewObject object) throws IOException, RequestException {
        Checksummer md5 = Md5.newChecksummer();
        try (var _ = claimRoom(version.size());
                InputStream bytes = open(0, version.size(), List.of(md5))) {
            StreamBody body = new StreamBody(bytes, version.size(), () -> {
                String read = HEX.formatHex(md5.digest());
                if (!read.equals(version.etag())) {
                    requireAgain(0, version.size(), read);
                }
            });
            old.site()
                    .objects()
                    .replicas()
                    .put(
                            object,
                            version.withContent(0, null),
                            new Replicas.Bytes(new IncomingBody(body, ExpectedDigests.NONE), null));
        }
        return version;
    }

    private void inParts(NewObject object, List<Piece> pieces, int parts) throws IOException, RequestException {
        Replicas replicas = old.site().objects().replicas();
        Upload upload = replicas.upload(object, version);
        Encryption method = upload.attributes().encryption();
        WriteEncryption encryption = method == null
                ? old.site().encryption().ofUnencryptedUpload()
                : old.site().encryption().ofReplica(old.bucket(), method, true, null);
        Map<Integer, ObjectPart> arrived = replicas.parts(old.bucket(), upload).stream()
                .collect(Collectors.toMap(ObjectPart::number, part -> part));
        Checksummer ofBytes = Md5.newChecksummer();
        Checksummer ofParts = Md5.newChecksummer();
        List<String> md5s = new ArrayList<>();
        for (Piece piece : pieces) {
            ObjectPart known = arrived.get(piece.part().number());
            NewPart part = new NewPart(old.bucket(), upload, piece.part().number(), encryption, object.switches());
            md5s.add(
                    known != null && known.size() == piece.size()
                            ? known.etag()
                            : Attempts.repeating(() -> part(part, piece, parts == 0 ? ofBytes : null)));
            ofParts.update(ByteBuffer.wrap(HEX.parseHex(md5s.getLast())));
        }
        if (!version.etag()
                .equals(parts == 0 ? HEX.formatHex(ofBytes.digest()) : HEX.formatHex(ofParts.digest()) + "-" + parts)) {
            try {
                for (int i = 0; i < pieces.size(); i++) {
                    requireAgain(pieces.get(i).offset(), pieces.get(i).size(), md5s.get(i));
                }
            } catch (RequestException e) {
                old.site().objects().uploads().abort(old.bucket(), version.key(), upload.id());
                throw e;
            }
        }
        replicas.complete(old.bucket(), version.withContent(parts, null), upload, pieces.size());
    }

    /** Returns the MD5 of the part, which is stored as its ETag. */
    private String part(NewPart part, Piece piece, @Nullable Checksummer ofObject)
            throws IOException, RequestException {
        Checksummer md5 = Md5.newChecksummer();
        StringBuilder etag = new StringBuilder();
        try (var _ = claimRoom(piece.size());
                InputStream bytes =
                        open(piece.offset(), piece.size(), ofObject == null ? List.of(md5) : List.of(md5, ofObject))) {
            StreamBody body = new StreamBody(bytes, piece.size(), () -> HEX.formatHex(etag, md5.digest()));
            old.site()
                    .objects()
                    .replicas()
                    .putPart(
                            part,
                            piece.part(),
                            new Replicas.Bytes(new IncomingBody(body, ExpectedDigests.NONE), null),
                            etag::toString);
        }
        return etag.toString();
    }

    private BackgroundRoom.Claim claimRoom(long bytes) throws RequestException {
        return forClient ? () -> {} : old.site().objects().claimRoom(old.bucket(), bytes);
    }

    private void requireAgain(long offset, long length, String md5) throws IOException, RequestException {
        Checksummer again = Md5.newChecksummer();
        try (InputStream bytes = open(offset, length, List.of(again))) {
            byte[] buffer = new byte[BUFFER_BYTES];
            while (bytes.read(buffer) >= 0) {
                pace.progressed();
            }
        }
        if (!HEX.formatHex(again.digest()).equals(md5)) {
            throw new RequestException(
                    RequestError.BAD_DIGEST,
                    "The bytes do not have the old store's ETag, and a second read has given other bytes.");
        }
    }

    private InputStream open(long offset, long length, List<Checksummer> digests) throws RemoteException {
        return new FilterInputStream(pace.limited(old.open(version, offset, length))) {
            @Override
            public int read(byte[] into, int at, int most) throws IOException {
                int count = in.read(into, at, most);
                digests.forEach(digest -> digest.update(ByteBuffer.wrap(into, at, Math.max(0, count))));
                return count;
            }
        };
    }
}
