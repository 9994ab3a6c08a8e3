package io.coffer.gateway.api.swift;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.Refusals;
import io.coffer.gateway.store.metadata.Resealer;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Reads and changes the {@link Metadata} of accounts and containers. The caller has authorised the sender. Thread-safe. */
final class StoredMetadata {
    private final SwiftDependencies dependencies;
    private final Recent<AccountId, Metadata> recent;

    @FunctionalInterface
    interface Change {
        Metadata of(Metadata before) throws RequestException;
    }

    StoredMetadata(SwiftDependencies dependencies) {
        this.dependencies = dependencies;
        this.recent = new Recent<>(dependencies.clock(), _ -> Metadata.MAX_BYTES, _ -> 0);
    }

    Metadata of(Account account) throws RequestException {
        return value(account.id()).read().value();
    }

    /** As it was at most a second ago. */
    Metadata recent(Account account) throws RequestException {
        return recent.get(account.id(), () -> of(account));
    }

    void change(Account account, Change change) throws RequestException {
        try {
            value(account.id()).<RequestException>update(change::of);
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        } finally {
            recent.forget(account.id());
        }
    }

    void forEachLinkKey(BiConsumer<String, String> action) throws RequestException {
        new Resealer(dependencies.metadata(), dependencies.sealer()).forEachId(ValueNames.ACCOUNT_SWIFT, id -> {
            AccountId account = new AccountId(id);
            secretsOf(value(account).read().value(), account).forEach(secret -> action.accept("account " + id, secret));
        });
        dependencies
                .bucketService()
                .forEachWith(
                        DocumentKind.SWIFT,
                        bucket -> secretsOf(of(bucket), bucket.owner())
                                .forEach(secret -> action.accept(bucket.qualifiedName(), secret)));
    }

    private Stream<String> secretsOf(Metadata metadata, AccountId account) {
        return metadata.keys().values().stream()
                .flatMap(text -> LinkKey.open(text, account, dependencies.sealer()).stream())
                .map(LinkKey::secret);
    }

    private NamedValue<Metadata, RequestException> value(AccountId account) {
        return new NamedValue<>(
                dependencies.metadata(),
                ValueNames.ACCOUNT_SWIFT + account.value(),
                Metadata.EMPTY,
                Metadata::decode,
                StoredMetadata::bytes);
    }

    Metadata of(Bucket bucket) throws RequestException {
        return Objects.requireNonNullElse(
                dependencies.documents().find(bucket, DocumentKind.SWIFT, Metadata.class, Metadata::decode),
                Metadata.EMPTY);
    }

    void change(Bucket bucket, Change change) throws RequestException {
        dependencies.bucketService().change(bucket, DocumentKind.SWIFT, before -> {
            Metadata after = change.of(Metadata.decode(before));
            return after.equals(Metadata.EMPTY) ? null : bytes(after);
        });
    }

    void reseal(Resealer resealer) throws RefusedException, RequestException {
        resealer.forEachId(
                ValueNames.ACCOUNT_SWIFT,
                id -> value(new AccountId(id)).update(stored -> stored.resealed(new AccountId(id), resealer)));
        dependencies.bucketService().resealAll(DocumentKind.SWIFT, (bucket, document) -> {
            Metadata before = Metadata.decode(document);
            Metadata after = before.resealed(bucket.owner(), resealer);
            return after.equals(before) ? document : bytes(after);
        });
    }

    private static ByteBuffer bytes(Metadata metadata) {
        return ByteBuffer.wrap(Texts.utf8(metadata.encode()));
    }
}
