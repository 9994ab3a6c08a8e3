package io.coffer.metaserver.rpc;

import io.coffer.common.concurrent.Signal;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.rpc.CallerIdentity;
import io.coffer.metaserver.renewal.RenewalCaller;
import io.coffer.metaserver.renewal.RenewalDriver;
import io.coffer.proto.rpc.RenewalMessages.FollowRequest;
import io.coffer.proto.rpc.RenewalMessages.FollowResponse;
import io.coffer.proto.rpc.RenewalMessages.PrepareRenewalRequest;
import io.coffer.proto.rpc.RenewalMessages.PreparedRenewal;
import io.coffer.proto.rpc.RenewalsGrpc;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Passes the calls of a renewal to this metaserver's driver. Thread-safe. */
public final class RenewalsService extends RenewalsGrpc.RenewalsImplBase {
    /** A node that has nothing to do waits so long for the next step, before it calls again. */
    private static final Duration WAIT = Duration.ofSeconds(3);

    private volatile @Nullable RenewalDriver driver;

    @FunctionalInterface
    private interface Call<R> {
        R answer(RenewalDriver driver)
                throws IOException, CertificateException, MetadataUnavailableException, RefusedException,
                        InterruptedException;
    }

    /** Until this call, the metaserver is starting and answers that it is unavailable. */
    public void serve(RenewalDriver started) {
        driver = started;
    }

    @Override
    public void prepare(PrepareRenewalRequest request, StreamObserver<PreparedRenewal> answer) {
        run(
                answer,
                started -> started.prepare(
                                Renewal.Scope.CLUSTER,
                                request.getMembersList().stream()
                                        .map(Renewal.Member::fromMessage)
                                        .toList())
                        .toMessage());
    }

    @Override
    public void follow(FollowRequest request, StreamObserver<FollowResponse> answer) {
        CallerIdentity.Connection connection = CallerIdentity.connection();
        RenewalCaller caller =
                new RenewalCaller(CallerIdentity.current(), connection.certificate(), connection.address());
        run(answer, started -> {
            Semaphore opened = new Semaphore(0);
            try (Signal.Listening _ = started.stepOpened().listen(opened::release)) {
                FollowResponse next = started.follow(caller, request);
                return next.getStep().isEmpty() && opened.tryAcquire(WAIT.toMillis(), TimeUnit.MILLISECONDS)
                        ? started.follow(caller, request)
                        : next;
            }
        });
    }

    private <R> void run(StreamObserver<R> answer, Call<R> call) {
        RenewalDriver started = driver;
        if (started == null) {
            answer.onError(Status.UNAVAILABLE.withDescription("it is starting").asRuntimeException());
            return;
        }
        Thread.startVirtualThread(() -> {
            try {
                answer.onNext(call.answer(started));
                answer.onCompleted();
            } catch (IOException
                    | CertificateException
                    | MetadataUnavailableException
                    | RefusedException
                    | InterruptedException e) {
                answer.onError(Status.ABORTED.withDescription(e.getMessage()).asRuntimeException());
            }
        });
    }
}
