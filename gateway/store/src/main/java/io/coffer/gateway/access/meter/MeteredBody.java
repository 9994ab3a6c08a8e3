package io.coffer.gateway.access.meter;

import io.coffer.common.trace.Timing;
import io.coffer.common.trace.Work;
import io.coffer.gateway.core.http.BodyTransfer;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.RequestBody;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Counts and paces a request's body. To the slots for uploads, a delayed body looks like that of a slow client. */
final class MeteredBody implements RequestBody, BodyTransfer {
    private final RequestBody body;
    private final BodyTransfer transfer;
    private final Charge charge;

    /** The last piece, while it is handed out in slices. */
    private @Nullable ByteBuffer rest;

    MeteredBody(RequestBody body, BodyTransfer transfer, Charge charge) {
        this.body = body;
        this.transfer = transfer;
        this.charge = charge;
    }

    @Override
    public @Nullable ByteBuffer read() throws IOException {
        if (charge.hasTurn() && !transfer.isComplete()) {
            charge.endTurn();
        }
        ByteBuffer piece;
        try (Work.Scope _ = charge.waitingFor(Timing.Phase.CLIENT)) {
            piece = rest == null ? body.read() : rest;
        }
        rest = null;
        if (piece == null) {
            return null;
        }
        List<Throttle> limits = charge.inbound();
        int bytes = Charge.sliceBytes(limits, piece.remaining());
        if (bytes < piece.remaining()) {
            rest = piece.slice(piece.position() + bytes, piece.remaining() - bytes);
            piece = piece.slice(piece.position(), bytes);
        }
        charge.await(limits, bytes);
        charge.received(bytes);
        charge.beginTurn();
        return piece;
    }

    @Override
    public long length() {
        return body.length();
    }

    @Override
    public Headers trailers() {
        return body.trailers();
    }

    @Override
    public boolean isComplete() {
        return transfer.isComplete() && (body.length() == 0 || charge.inbound().isEmpty());
    }

    @Override
    public long bytesRead() {
        return transfer.bytesRead();
    }

    @Override
    public boolean isSlow() {
        return charge.isDelayed() || transfer.isSlow();
    }

    @Override
    public void cut() {
        transfer.cut();
    }
}
