package io.drover.transport;

import io.grpc.ServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.ByteToMessageDecoder;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import java.util.List;

/** Serves TLS and plain gRPC on one port while a cluster is being closed. gRPC has no public API for that. */
record TlsOrPlain(ProtocolNegotiator secure, ProtocolNegotiator plain) implements ProtocolNegotiator {
    /** The first byte of a TLS handshake. Plain HTTP/2 begins with the letter P. */
    private static final byte HANDSHAKE = 22;

    static ServerCredentials of(ServerCredentials secure, ServerCredentials plain) {
        return InternalNettyServerCredentials.create(executors -> new TlsOrPlain(
                InternalNettyServerCredentials.toNegotiator(secure).newNegotiator(executors),
                InternalNettyServerCredentials.toNegotiator(plain).newNegotiator(executors)));
    }

    @Override
    public AsciiString scheme() {
        return secure.scheme();
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new ByteToMessageDecoder() {
            @Override
            protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
                ProtocolNegotiator chosen = in.getByte(in.readerIndex()) == HANDSHAKE ? secure : plain;
                context.pipeline().addAfter(context.name(), null, chosen.newHandler(grpc));
                context.fireUserEventTriggered(InternalProtocolNegotiationEvent.getDefault());
                context.pipeline().remove(this);
            }
        };
    }

    @Override
    public void close() {
        secure.close();
        plain.close();
    }
}
