package io.coffer.common.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.coffer.common.id.ClusterId;
import io.coffer.common.seal.Sealer;
import io.coffer.proto.backup.BackupMessages;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * Names the owner of a repository and holds its wrapped key. There are two copies, because without it all backups are
 * lost. Layout: {@code docs/internals/formats/backup.md}.
 */
record RepositoryHeader(BackupMessages.RepositoryHeader message) {
    static final String NAME = "repository";
    static final String COPY = "repository-copy";

    private static final byte[] MAGIC = "COFFERBK".getBytes(StandardCharsets.US_ASCII);
    private static final byte VERSION = 1;
    private static final int HEAD_BYTES = MAGIC.length + 1 + Integer.BYTES;
    private static final int SALT_BYTES = 16;
    private static final String WRAPPED = "repository key";

    static RepositoryHeader create(BackupKey key, BackupOwner owner, Environment environment) throws BackupException {
        byte[] made = environment.randomBytes(RepositoryKey.BYTES);
        BackupMessages.RepositoryHeader.Builder header = BackupMessages.RepositoryHeader.newBuilder();
        if (key.isNone()) {
            header.setKey(ByteString.copyFrom(made));
        } else {
            byte[] salt = environment.randomBytes(SALT_BYTES);
            PassphraseCost cost = key.isRandom() ? PassphraseCost.LEAST : environment.cost();
            Sealer sealer = new Sealer(cost.derive(key.secret(), salt, RepositoryKey.BYTES), environment.random());
            header.setDerivation(BackupMessages.KeyDerivation.newBuilder()
                            .setSalt(ByteString.copyFrom(salt))
                            .setMemoryKib(cost.memoryKib())
                            .setPasses(cost.passes())
                            .setLanes(cost.lanes()))
                    .setKey(ByteString.copyFrom(sealer.seal(WRAPPED, made)));
        }
        return new RepositoryHeader(header.build())
                .ownedBy(owner, new RepositoryKey(made, !key.isNone(), environment.random()));
    }

    RepositoryHeader ownedBy(BackupOwner owner, RepositoryKey key) {
        byte[] named = BackupMessages.RepositoryOwner.newBuilder()
                .setCluster(owner.cluster().toString())
                .setHistory(owner.history().toString())
                .setEra(owner.era())
                .build()
                .toByteArray();
        return new RepositoryHeader(message.toBuilder()
                .setOwner(ByteString.copyFrom(key.seal(NAME, named)))
                .build());
    }

    /** Empty if there is none. */
    static Optional<RepositoryHeader> read(BackupTarget target) throws IOException {
        Optional<DamagedException> damage = Optional.empty();
        for (String name : List.of(NAME, COPY)) {
            try {
                return Optional.of(decode(target.get(name), target));
            } catch (FileNotFoundException e) {
                // The other copy may exist.
            } catch (DamagedException e) {
                damage = Optional.of(e);
            }
        }
        if (damage.isPresent()) {
            throw damage.get();
        }
        return Optional.empty();
    }

    /** Writes each of the two copies, unless it has this content already. */
    void save(BackupTarget target) throws IOException {
        byte[] content = encode();
        for (String name : List.of(COPY, NAME)) {
            if (!isThere(target, name, content)) {
                target.put(name, content);
            }
        }
    }

    private static boolean isThere(BackupTarget target, String name, byte[] content) throws IOException {
        try {
            return Arrays.equals(target.get(name), content);
        } catch (FileNotFoundException | DamagedException e) {
            return false;
        }
    }

    byte[] encode() {
        byte[] body = message.toByteArray();
        return ByteBuffer.allocate(HEAD_BYTES + body.length)
                .put(MAGIC)
                .put(VERSION)
                .putInt(checksum(body))
                .put(body)
                .array();
    }

    private static RepositoryHeader decode(byte[] content, BackupTarget target) throws BackupException {
        if (content.length < HEAD_BYTES || !Arrays.equals(MAGIC, 0, MAGIC.length, content, 0, MAGIC.length)) {
            throw damaged(target);
        }
        ByteBuffer in = ByteBuffer.wrap(content).position(MAGIC.length);
        if (in.get() > VERSION) {
            throw new BackupException(
                    "the backups in " + target + " were made by a newer release of Coffer, which has to read them");
        }
        int checksum = in.getInt();
        byte[] body = Arrays.copyOfRange(content, HEAD_BYTES, content.length);
        try {
            if (checksum(body) == checksum) {
                return new RepositoryHeader(BackupMessages.RepositoryHeader.parseFrom(body));
            }
        } catch (InvalidProtocolBufferException e) {
            // A body that cannot be parsed is damaged too.
        }
        throw damaged(target);
    }

    private static DamagedException damaged(BackupTarget target) {
        return new DamagedException("the file '" + NAME + "' in " + target + " is damaged");
    }

    private static int checksum(byte[] body) {
        CRC32C checksum = new CRC32C();
        checksum.update(body);
        return (int) checksum.getValue();
    }

    /** @throws BackupException if it's another key */
    RepositoryKey unlock(BackupKey key, BackupTarget target, Environment environment) throws BackupException {
        if (!message.hasDerivation()) {
            if (!key.isNone()) {
                throw new BackupException("the backups in " + target
                        + " are not encrypted: leave the passphrase or key file out, or use another backup location");
            }
            return new RepositoryKey(message.getKey().toByteArray(), false, environment.random());
        }
        if (key.isNone()) {
            throw new BackupException("the backups in " + target + " are encrypted: give their passphrase or key file");
        }
        BackupMessages.KeyDerivation derivation = message.getDerivation();
        PassphraseCost cost =
                new PassphraseCost(derivation.getMemoryKib(), derivation.getPasses(), derivation.getLanes());
        if (!cost.isReasonable()) {
            throw damaged(target);
        }
        for (byte[] secret : key.candidates()) {
            byte[] derived = cost.derive(secret, derivation.getSalt().toByteArray(), RepositoryKey.BYTES);
            try {
                byte[] opened = new Sealer(derived, environment.random())
                        .open(WRAPPED, message.getKey().asReadOnlyByteBuffer());
                return new RepositoryKey(opened, true, environment.random());
            } catch (GeneralSecurityException e) {
                // Another form of the same passphrase may open it.
            }
        }
        throw new BackupException("this passphrase or key file doesn't open the backups in " + target);
    }

    BackupOwner owner(RepositoryKey key) throws BackupException {
        try {
            BackupMessages.RepositoryOwner owner = BackupMessages.RepositoryOwner.parseFrom(
                    key.open(NAME, message.getOwner().toByteArray()));
            return new BackupOwner(
                    ClusterId.parse(owner.getCluster()), UUID.fromString(owner.getHistory()), owner.getEra());
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new DamagedException("the owner of the repository can't be read");
        }
    }
}
