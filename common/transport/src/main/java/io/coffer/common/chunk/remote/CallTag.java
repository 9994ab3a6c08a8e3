package io.coffer.common.chunk.remote;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.trace.Span;
import io.coffer.common.trace.TraceParent;
import io.coffer.common.trace.Tracing;
import io.coffer.common.trace.Work;

/**
 * The context that accompanies a request to a dataserver.
 *
 * @param request the id of the originating request, for the dataserver's log
 * @param trace the parent of the dataserver's spans; empty if the request is not traced
 * @param span the span of this call, which the tag's creator ends
 */
record CallTag(String request, ByteString trace, Span span) {
    static CallTag of(String call, DataserverAddress peer, ChunkAddress chunk, long bytes) {
        String request = Work.current().request();
        if (!Tracing.isOn()) {
            return new CallTag(request, ByteString.EMPTY, Span.NONE);
        }
        Span span = Tracing.call(call);
        TraceParent link = span.link();
        if (link == null) {
            return new CallTag(request, ByteString.EMPTY, span);
        }
        span.put("server.address", peer.host());
        span.put("server.port", peer.port());
        span.put("coffer.disk", chunk.disk().toString());
        span.put("coffer.bytes", bytes);
        return new CallTag(request, UnsafeByteOperations.unsafeWrap(link.toBytes()), span);
    }
}
