package io.coffer.deploy.observe;

import io.coffer.common.chunk.remote.RemoteChunkStores;
import io.coffer.deploy.observe.FigureTable.Figure;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.access.share.SharedBytes;
import io.coffer.gateway.access.share.Turns;
import io.coffer.gateway.core.http.HttpServer;
import io.coffer.gateway.feature.delivery.cache.ObjectCache;
import io.micrometer.core.instrument.Tags;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What a gateway tells of its work beside the requests themselves, and every process of its HTTP endpoints. */
final class GatewayFigures {
    static final List<Figure<Gateway.Figures>> GATEWAY = List.of(
            Figure.gauge(
                    "coffer.s3.requests.available",
                    "S3 requests that may still begin before clients are told to slow down",
                    Gateway.Figures::availableRequests),
            Figure.counter(
                    "coffer.reads.hedged",
                    "Reads that also went to another copy because the first was slow",
                    Gateway.Figures::hedgedReads),
            Figure.counter(
                    "coffer.reads.copies.failed", "Copies that could not be read", Gateway.Figures::failedCopies),
            Figure.counter(
                    "coffer.reads.rebuilt.bytes",
                    "Bytes of coded extents that reads computed from other chunks",
                    Gateway.Figures::rebuiltBytes),
            Figure.counter(
                    "coffer.compression.plain.bytes",
                    "The original size of data that were stored compressed",
                    figures -> figures.compression().plainBytes()),
            Figure.counter(
                    "coffer.compression.stored.bytes",
                    "The size of the same data after compression",
                    figures -> figures.compression().storedBytes()),
            Figure.counter(
                    "coffer.compression.incompressible.bytes",
                    "Bytes that were stored as they are because a sample did not shrink",
                    figures -> figures.compression().incompressibleBytes()),
            Figure.counter(
                    "coffer.compression.untried.bytes",
                    "Bytes that were stored as they are for lack of memory or of the library",
                    figures -> figures.compression().untriedBytes()),
            Figure.gauge(
                    "coffer.compression.memory.bytes",
                    "Heap that is set aside for extents that are being compressed",
                    figures -> figures.compression().heldBytes()),
            Figure.counter(
                    "coffer.writes.standins",
                    "Extents temporarily replicated because no erasure-coded volume accepted them",
                    Gateway.Figures::standIns),
            Figure.counter(
                    "coffer.standins.coded.bytes",
                    "Bytes of temporarily replicated extents that were later erasure-coded",
                    Gateway.Figures::codedStandInBytes),
            Figure.counter(
                    "coffer.writes.degraded",
                    "Extents acknowledged without one of their volume members",
                    Gateway.Figures::degradedWrites),
            Figure.counter(
                    "coffer.writes.rerouted",
                    "Extents written again to another volume because a member failed",
                    Gateway.Figures::reroutedWrites),
            Figure.counter(
                    "coffer.metadata.calls.repeated",
                    "Calls to metadata groups that were retried",
                    Gateway.Figures::metadataRepeats),
            Figure.counter(
                    "coffer.metadata.calls.given.up",
                    "Calls to metadata groups that were given up",
                    Gateway.Figures::metadataUnanswered),
            Figure.counter(
                    "coffer.rewrap.rows", "Rows scanned for data keys to rewrap", Gateway.Figures::rewrapScanned),
            Figure.counter(
                    "coffer.rewrap.seals",
                    "Data keys rewrapped with a newer key version",
                    Gateway.Figures::rewrapRenewed),
            Figure.gauge(
                    "coffer.root.key.usable",
                    "1 if the root key was usable at the last check, else 0",
                    figures -> figures.rootKeyUsable() ? 1 : 0),
            Figure.gauge(
                    "coffer.vault.token.left.seconds",
                    "The remaining lifetime of the Vault token; NaN if it does not expire",
                    Gateway.Figures::tokenSeconds));

    static final List<Figure<ObjectCache.Figures>> CACHE = List.of(
            Figure.counter(
                    "coffer.cache.memory.hits",
                    "Blocks that delivery hosts and websites served from memory",
                    ObjectCache.Figures::memoryHits),
            Figure.counter(
                    "coffer.cache.disk.hits",
                    "Blocks that the cache read from its disk",
                    ObjectCache.Figures::diskHits),
            Figure.counter("coffer.cache.misses", "Blocks that the cache did not have", ObjectCache.Figures::misses),
            Figure.counter(
                    "coffer.cache.disk.failures",
                    "Times that the cache's disk failed, hung or gave a damaged block",
                    ObjectCache.Figures::diskFailures),
            Figure.gauge(
                    "coffer.cache.memory.bytes",
                    "Bytes that the cache holds in memory",
                    ObjectCache.Figures::memoryBytes),
            Figure.gauge(
                    "coffer.cache.disk.bytes", "Bytes that the cache holds on disk", ObjectCache.Figures::diskBytes));

    static final List<Figure<RemoteChunkStores>> CHUNKS = List.of(Figure.counter(
            "coffer.reads.file.bytes",
            "Bytes read out of the files of dataservers on the same host",
            RemoteChunkStores::fileBytes));

    static final List<Figure<HttpServer>> HTTP = List.of(
            Figure.gauge(
                    "coffer.http.connections",
                    "Open connections",
                    server -> server.counters().openConnections()),
            Figure.gauge(
                    "coffer.http.requests.in.flight",
                    "Requests in progress",
                    server -> server.counters().requestsInFlight()),
            Figure.gauge("coffer.http.direct.bytes", "Memory outside the heap", HttpServer::directMemoryBytes),
            Figure.gauge(
                    "coffer.http.certificate.expiry.seconds",
                    "The certificate's expiry time, in seconds since 1970; NaN without TLS",
                    server -> server.certificateExpires()
                            .map(end -> (double) end.getEpochSecond())
                            .orElse(Double.NaN)),
            Figure.counter(
                    "coffer.http.faults",
                    "Malformed HTTP requests",
                    server -> server.counters().faults()),
            Figure.counter(
                    "coffer.http.timeouts",
                    "Connections closed because the client sent too slowly, or read too slowly while memory was short",
                    server -> server.counters().timeouts()),
            Figure.counter(
                    "coffer.http.received.bytes",
                    "Bytes received",
                    server -> server.counters().bytesReceived()),
            Figure.counter(
                    "coffer.http.sent.bytes",
                    "Bytes sent",
                    server -> server.counters().bytesSent()));

    static final List<Figure<Instant>> HOST_CERTIFICATES = List.of(Figure.gauge(
            "coffer.http.host.certificate.expiry.seconds",
            "The expiry time of a certificate of tls.directory or of a site's domain, in seconds since 1970",
            Instant::getEpochSecond));

    static final List<Figure<Turns.Figures>> QUEUES = List.of(
            Figure.gauge("coffer.admission.running", "Calls that hold a slot", Turns.Figures::running),
            Figure.gauge("coffer.admission.waiting", "Calls that wait for a slot", Turns.Figures::waiting),
            Figure.counter(
                    "coffer.admission.refused",
                    "Calls that were told to slow down because the queue was full or they waited too long",
                    Turns.Figures::refused));

    static final List<Figure<SharedBytes.Figures>> SHARED_MEMORY = List.of(
            Figure.gauge("coffer.request.memory.bytes", "Heap held by requests in progress", SharedBytes.Figures::used),
            Figure.gauge(
                    "coffer.request.memory.limit.bytes",
                    "The limit of heap for requests in progress",
                    SharedBytes.Figures::capacity),
            Figure.counter(
                    "coffer.request.memory.refused",
                    "Requests that were told to slow down because their sender held its whole share",
                    SharedBytes.Figures::refused));

    private GatewayFigures() {}

    static <V> Map<Tags, V> tagged(String tag, Map<String, V> figures) {
        return figures.entrySet().stream()
                .collect(Collectors.toMap(one -> Tags.of(tag, one.getKey()), Map.Entry::getValue));
    }
}
