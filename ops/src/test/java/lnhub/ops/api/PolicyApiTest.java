package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.ManagedChannel;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.forward.StoredPolicy;
import lnhub.actors.rpc.TestHub;
import lnhub.actors.rpc.TestStates;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.lnrpc.FailedUpdate;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.PolicyUpdateRequest;
import lnhub.ops.service.forwarding.PolicyService;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * UpdateChannelPolicy as lncli 0.22 sends it. Requests are written with the field numbers of lnd's lightning.proto, not
 * with ours: 1 global, 3 base_fee_msat, 5 time_lock_delta, 6 max_htlc_msat, 7 and 8 min_htlc_msat, 9 fee_rate_ppm, and
 * 12 partial_update, in which 1 marks the base fee, 2 the rate and 3 the delta.
 */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PolicyApiTest {
    private static final ChannelRef REF = TestStates.ref(1);
    private static final RelayPolicy BEFORE = new RelayPolicy(7, 8, 90, 3_000, 500_000, new InboundFee(0, -4));
    private static final StoredPolicy BY_ENGINE = new StoredPolicy(BEFORE, false, new StoredPolicy.Former(6, 0, 1));

    private TestHub hub;
    private ApiServer server;
    private ManagedChannel channel;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        hub = new TestHub(folder);
        hub.channels.feeEngineApplies(true);
        hub.show(1, TestStates.normal(1));
        server = TestAccess.serve(Rpcs.of(new PolicyService(hub.policies)), folder);
        channel = TestAccess.channel(server.address(), ClientAccess.of(folder));
    }

    @AfterAll
    void stop() throws Exception {
        channel.shutdownNow();
        server.close();
        hub.close();
    }

    /** @param fields such as "3=5 12.1=1"; partial_update is always there, as lncli has it */
    private List<FailedUpdate> update(String fields) throws InvalidProtocolBufferException {
        UnknownFieldSet.Builder request = UnknownFieldSet.newBuilder().mergeVarintField(1, 1);
        UnknownFieldSet.Builder partial = UnknownFieldSet.newBuilder();
        for (String field : fields.split(" ")) {
            String[] parts = field.replaceFirst("^12\\.", "").split("=");
            (field.startsWith("12.") ? partial : request).mergeField(Integer.parseInt(parts[0]),
                    UnknownFieldSet.Field.newBuilder().addVarint(Long.parseLong(parts[1])).build());
        }
        request.mergeLengthDelimitedField(12, partial.build().toByteString());
        return LightningGrpc.newBlockingStub(channel)
                .updateChannelPolicy(PolicyUpdateRequest.parseFrom(request.build().toByteString()))
                .getFailedUpdatesList();
    }

    private void given(StoredPolicy policy) throws SQLException {
        hub.tables.store(hub.channels, Map.of(REF, policy));
    }

    /** As the next start would read it. */
    private StoredPolicy stored() throws SQLException {
        NodeChannels restarted = new NodeChannels(TestHub.DEFAULTS);
        restarted.feeEngineApplies(true);
        hub.tables.loadPolicies(restarted);
        assertThat(restarted.stored(REF)).isEqualTo(hub.channels.stored(REF));
        return restarted.stored(REF).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            3=5 12.1=1,                         5,   8, 90, 3000, 500000
            12.1=1,                             0,   8, 90, 3000, 500000
            9=250 12.2=1,                       7, 250, 90, 3000, 500000
            12.2=1,                             7,   0, 90, 3000, 500000
            5=40 12.3=1,                        7,   8, 40, 3000, 500000
            7=4000 8=1,                         7,   8, 90, 4000, 500000
            6=600000,                           7,   8, 90, 3000, 600000
            3=1 9=2 5=50 12.1=1 12.2=1 12.3=1,  1,   2, 50, 3000, 500000
            """)
    void whatIsMarkedChangesAndTheRestStays(String fields, long base, long ppm, int delta, long min, long max)
            throws Exception {
        given(StoredPolicy.pinned(BEFORE));
        assertThat(update(fields)).isEmpty();
        assertThat(stored())
                .isEqualTo(StoredPolicy.pinned(new RelayPolicy(base, ppm, delta, min, max, BEFORE.inbound())));
    }

    @Test
    void aValueThatAnotherProcessHasJustStoredStays() throws Exception {
        given(StoredPolicy.pinned(TestHub.DEFAULTS));
        hub.tables.storePolicies(new NodeChannels(TestHub.DEFAULTS), Map.of(REF, BEFORE));
        assertThat(update("3=7 12.1=1")).isEmpty();
        assertThat(stored().policy()).isEqualTo(BEFORE);
    }

    @ParameterizedTest
    @CsvSource({"5=100 12.3=1, 100, 3000, 500000", "7=4000 8=1, 90, 4000, 500000", "7=600000 8=1, 90, 600000, 600000"})
    void withoutAFeeTheChannelStaysWithTheEngine(String fields, int delta, long min, long max) throws Exception {
        given(BY_ENGINE);
        assertThat(update(fields)).isEmpty();
        assertThat(stored()).isEqualTo(
                new StoredPolicy(new RelayPolicy(7, 8, delta, min, max, BEFORE.inbound()), false, BY_ENGINE.former()));
    }

    @Test
    void withoutAFeeAChannelIsNotPinnedBeforeTheEnginesFirstRound() throws Exception {
        given(new StoredPolicy(BEFORE, false, StoredPolicy.Former.NONE));
        assertThat(update("5=100 12.3=1")).isEmpty();
        assertThat(stored().pinned()).isFalse();
    }

    @Test
    void aFeePinsTheChannelAndEndsTheEnginesDiscountAndValve() throws Exception {
        given(BY_ENGINE);
        assertThat(update("3=5 12.1=1")).isEmpty();
        assertThat(stored()).isEqualTo(StoredPolicy.pinned(new RelayPolicy(5, 8, 90, 3_000, Long.MAX_VALUE)));
    }

    @ParameterizedTest
    @CsvSource({"6=600000, sets its largest HTLC", "5=79 12.3=1, keeps its cltv_expiry_delta at 80 or more"})
    void whatTheEngineWouldUndoFails(String fields, String why) throws Exception {
        given(BY_ENGINE);
        assertThat(update(fields)).singleElement().extracting(FailedUpdate::getUpdateError).asString().contains(why);
        assertThat(stored()).isEqualTo(BY_ENGINE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3=5 12.2=1          | base_fee_msat set but not marked in partial_update
            9=5 12.1=1          | fee_rate or fee_rate_ppm set but not marked in partial_update
            5=80                | time_lock_delta set but not marked in partial_update
            12.3=1              | time_lock_delta must be 1 to 65535
            5=33 12.3=1         | the cltv_expiry_delta in blocks must be 34 to 2016
            3=4294967296 12.1=1 | base_fee_msat and the fee rate in millionths must be 0 to 4294967295
            12.4=1              | field number 4 of PartialPolicyUpdate is not supported
            """)
    void refusals(String fields, String why) {
        assertThatThrownBy(() -> update(fields)).hasMessageStartingWith("INVALID_ARGUMENT: " + why);
    }
}
