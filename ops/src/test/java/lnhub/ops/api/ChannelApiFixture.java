package lnhub.ops.api;

import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.file.Path;
import lnhub.actors.rpc.AliasQueries;
import lnhub.actors.rpc.HubFixture;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.service.backup.BackupService;
import lnhub.ops.service.channels.ChannelService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The test hub behind gRPC, for channels in states that a real node does not reach cheaply. */
abstract class ChannelApiFixture extends HubFixture {
    ManagedChannel connection;
    LightningGrpc.LightningBlockingStub lightning;
    private ApiServer server;

    @BeforeEach
    void serve(@TempDir Path folder) throws IOException {
        server = TestAccess.serve(Rpcs.of(
                new ChannelService(hub.channelQueries, hub.closeCalls,
                        new AliasQueries(hub.services), new Feerates(hub.view), new OpenStreams()),
                new BackupService(hub.backups, new OpenStreams())), folder);
        connection = TestAccess.channel(server.address(), ClientAccess.of(folder));
        lightning = LightningGrpc.newBlockingStub(connection);
    }

    @AfterEach
    void stopServing() {
        connection.shutdownNow();
        server.close();
    }
}
