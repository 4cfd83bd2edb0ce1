package io.drover.transport;

import io.drover.node.port.MoveStreams;
import io.drover.proto.v1.CheckGuestRequest;
import io.drover.proto.v1.CheckGuestResponse;
import io.drover.proto.v1.CheckMigrationRequest;
import io.drover.proto.v1.CheckMigrationResponse;
import io.drover.proto.v1.CheckReceptionRequest;
import io.drover.proto.v1.CheckReceptionResponse;
import io.drover.proto.v1.MigrateRequest;
import io.drover.proto.v1.MigrateResponse;
import io.drover.proto.v1.MigrationServiceGrpc;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/** The service for migration sources and pre-move checks. Needs a server built with {@link Channels#accept}. */
public final class MigrationServer extends MigrationServiceGrpc.MigrationServiceImplBase {
    private final MoveStreams.Offers offers;
    private final MoveChecks checks;

    public MigrationServer(MoveStreams.Offers offers, MovePlace place, TargetInquiries inquiries) {
        this.offers = offers;
        this.checks = new MoveChecks(place, inquiries);
    }

    @Override
    public StreamObserver<MigrateRequest> migrate(StreamObserver<MigrateResponse> responses) {
        return new TargetStream((ServerCallStreamObserver<MigrateResponse>) responses, offers);
    }

    @Override
    public void checkMigration(CheckMigrationRequest request, StreamObserver<CheckMigrationResponse> out) {
        checks.checkMigration(request, out);
    }

    @Override
    public void checkReception(CheckReceptionRequest request, StreamObserver<CheckReceptionResponse> out) {
        checks.checkReception(request, out);
    }

    @Override
    public void checkGuest(CheckGuestRequest request, StreamObserver<CheckGuestResponse> out) {
        checks.checkGuest(request, out);
    }
}
