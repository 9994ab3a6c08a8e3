package io.coffer.metaserver.rpc;

import io.coffer.common.concurrent.ControlThreads;
import io.coffer.common.concurrent.NamedThreads;
import io.coffer.common.metadata.remote.MetadataGrpcLimits;
import io.coffer.common.net.EventLoops;
import io.coffer.proto.rpc.GroupsGrpc;
import io.coffer.proto.rpc.ImagesGrpc;
import io.coffer.proto.rpc.LogsGrpc;
import io.coffer.proto.rpc.MetadataGrpc;
import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import io.grpc.netty.NettyServerBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The port at which a metaserver serves. Every call runs on a virtual thread of its own, but for pings and heartbeats, which must not wait for one, and
 * for the calls that open, close and copy groups or read their logs: they keep their thread while RocksDB and Ratis use the disk.
 */
public final class MetadataEndpoint implements Closeable {
    private static final Set<String> ON_DISK =
            Set.of(GroupsGrpc.SERVICE_NAME, ImagesGrpc.SERVICE_NAME, LogsGrpc.SERVICE_NAME);

    private final Server server;
    private final ExecutorService calls;
    private final ExecutorService groupCalls;

    private MetadataEndpoint(Server server, ExecutorService calls, ExecutorService groupCalls) {
        this.server = server;
        this.calls = calls;
        this.groupCalls = groupCalls;
    }

    /** @param builder knows the address and how connections are secured */
    public static MetadataEndpoint open(ServerBuilder<?> builder, List<BindableService> services) throws IOException {
        ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor();
        ExecutorService groupCalls = Executors.newCachedThreadPool(new NamedThreads("group-calls"));
        services.forEach(builder::addService);
        if (builder instanceof NettyServerBuilder netty) {
            EventLoops.CONTROL.carry(netty).flowControlWindow(MetadataGrpcLimits.WINDOW_BYTES);
        }
        Server server = builder.executor(calls)
                .callExecutor(new ServerCallExecutorSupplier() {
                    @Override
                    public <Q, A> Executor getExecutor(ServerCall<Q, A> call, Metadata headers) {
                        MethodDescriptor<Q, A> method = call.getMethodDescriptor();
                        if (method.equals(MetadataGrpc.getExchangeMethod())
                                || method.equals(MetadataGrpc.getPingMethod())
                                || method.equals(GroupsGrpc.getReachMethod())) {
                            return Runnable::run;
                        }
                        if (method.equals(MetadataGrpc.getHeartbeatMethod())) {
                            return ControlThreads.POOL;
                        }
                        return ON_DISK.contains(String.valueOf(method.getServiceName())) ? groupCalls : calls;
                    }
                })
                .maxInboundMessageSize(MetadataGrpcLimits.REQUEST_BYTES + MetadataGrpcLimits.ENVELOPE_BYTES)
                .handshakeTimeout(RpcLimits.HANDSHAKE.toMillis(), TimeUnit.MILLISECONDS)
                .maxConnectionIdle(RpcLimits.IDLE.toMillis(), TimeUnit.MILLISECONDS)
                .build();
        try {
            server.start();
        } catch (IOException e) {
            calls.shutdownNow();
            groupCalls.shutdownNow();
            throw e;
        }
        return new MetadataEndpoint(server, calls, groupCalls);
    }

    @Override
    public void close() {
        server.shutdown();
        try {
            if (!server.awaitTermination(RpcLimits.GRACE.toMillis(), TimeUnit.MILLISECONDS)) {
                server.shutdownNow();
            }
        } catch (InterruptedException e) {
            server.shutdownNow();
            Thread.currentThread().interrupt();
        }
        calls.shutdownNow();
        groupCalls.shutdownNow();
    }
}
