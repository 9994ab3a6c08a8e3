package io.coffer.gateway.store.tier;

import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.remote.RemoteClient;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.remote.Remotes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;

/** The place of a tier in an S3 store. */
public record S3TierBucket(Remotes remotes, StorageClass.Tier tier) implements TierBucket {

    /** A client may be waiting for a read. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);

    /** A write that blocks has no other limit, so a slower upload is given up. */
    private static final long MIN_BYTES_PER_SECOND = 8 << 10;

    @Override
    public void put(String name, Content content) throws RemoteException, RequestException {
        Duration timeout = READ_TIMEOUT.plusSeconds(content.length() / MIN_BYTES_PER_SECOND);
        call(s3 -> s3.putObject(
                put -> put.bucket(tier.bucket())
                        .key(tier.prefix() + name)
                        .contentMD5(content.md5Base64())
                        .metadata(content.notes())
                        .storageClass(content.remoteClass().isEmpty() ? null : content.remoteClass())
                        .overrideConfiguration(call -> call.apiCallAttemptTimeout(timeout)),
                RequestBody.fromContentProvider(content.body()::get, content.length(), "application/octet-stream")));
    }

    @Override
    public byte[] get(String name, long offset, int length) throws RemoteException, RequestException {
        return call(s3 -> s3.getObject(
                get -> get.bucket(tier.bucket())
                        .key(tier.prefix() + name)
                        .range("bytes=" + offset + "-" + (offset + length - 1))
                        .overrideConfiguration(call -> call.apiCallTimeout(READ_TIMEOUT)),
                (_, body) -> read(body, length)));
    }

    private static byte[] read(AbortableInputStream body, int length) {
        try {
            byte[] bytes = body.readNBytes(length);
            if (body.read() >= 0) {
                body.abort();
            }
            return bytes;
        } catch (IOException e) {
            throw RetryableException.create("the answer broke off", e);
        }
    }

    @Override
    public void delete(String name) throws RemoteException, RequestException {
        try {
            call(s3 -> s3.deleteObject(delete -> delete.bucket(tier.bucket()).key(tier.prefix() + name)));
        } catch (RemoteException e) {
            if (!e.code().equals("NoSuchKey")) {
                throw e;
            }
        }
    }

    @Override
    public List<Listed> list(String after) throws RemoteException, RequestException {
        return call(s3 -> {
            for (ListObjectsV2Response page : s3.listObjectsV2Paginator(list -> list.bucket(tier.bucket())
                    .prefix(tier.prefix())
                    .delimiter("/")
                    .startAfter(after.isEmpty() ? null : tier.prefix() + after))) {
                if (!page.contents().isEmpty()) {
                    return page.contents().stream()
                            .map(object -> new Listed(
                                    object.key().substring(tier.prefix().length()), object.size()))
                            .toList();
                }
            }
            return List.of();
        });
    }

    @Override
    public boolean keepsVersions() throws RemoteException, RequestException {
        try {
            return "Enabled"
                    .equals(call(s3 -> s3.getBucketVersioning(get -> get.bucket(tier.bucket())))
                            .statusAsString());
        } catch (RemoteException e) {
            if (e.code().equals("AccessDenied") || e.code().equals("NotImplemented")) {
                return false;
            }
            throw e;
        }
    }

    private <T> T call(RemoteClient.Call<T> call) throws RemoteException, RequestException {
        return remotes.client(tier.remote()).call(call);
    }
}
