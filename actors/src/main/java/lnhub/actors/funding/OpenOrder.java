package lnhub.actors.funding;

import akka.actor.typed.ActorRef;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.ChosenFeerate;
import lnhub.actors.services.Refusals;
import lnhub.persistence.kryo.Capability;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OpenLimits;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.ShutdownScript;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.Features;

/**
 * An {@link OpenRequest}, with what is settled before it reaches the channel.
 *
 * @param format empty: zero-fee commitments where they are possible, else anchors
 * @param closeAddress empty: the wallet's
 * @param remoteCsvDelay refused if present: all channels have the node's
 * @param fundMax whether to fund it with all that the wallet can spend, in place of the request's amount
 * @param feeBaseMsat for forwarding through it from the start; empty: the node's default, as for {@code feePpm}
 * @param memo stored as the label of the funding transaction; may be empty
 */
public record OpenOrder(PublicKey peer, OpenRequest request, Optional<CommitmentFormat> format,
        Optional<String> closeAddress, OptionalInt remoteCsvDelay, boolean fundMax, CoinChoice utxos,
        OptionalLong feeBaseMsat, OptionalLong feePpm, String memo) {
    private static final long MAX_FEE = 0xFFFF_FFFFL;

    boolean hasFees() {
        return feeBaseMsat.isPresent() || feePpm.isPresent();
    }

    /** @throws lnhub.actors.api.Refused naming what is allowed */
    void check(ApiServices services) {
        ChannelPolicy policy = services.facts().channelPolicy();
        Refusals.check(!peer.equals(services.facts().nodeId()), "a node has no channel with itself");
        if (!fundMax) {
            Refusals.within("the capacity in satoshi", request.fundingSat(), policy.minFundingSat(),
                    policy.maxFundingSat());
            checkAgainst(request.fundingSat(), policy);
        }
        if (!request.limits().equals(OpenLimits.NONE) && !services.allows(Capability.OPEN_LIMITS)) {
            throw Refusals.precondition("a channel can have limits of its own only after the upgrade is committed:"
                    + " run \"hub cluster commit-version\", or leave them out");
        }
        feeBaseMsat.ifPresent(msat -> Refusals.within("the base fee in millisatoshi", msat, 0, MAX_FEE));
        feePpm.ifPresent(ppm -> Refusals.within("the fee rate in millionths", ppm, 0, MAX_FEE));
        Refusals.checkLabel(memo);
        ChosenFeerate.check(request.feeratePerKw(), services.chain().view());
        Refusals.check(remoteCsvDelay.isEmpty(), "the delay asked of the peer cannot be chosen for one "
                + "channel: the node asks for " + policy.toSelfDelay() + " blocks");
        closeAddress.ifPresent(address -> {
            Bytes script = Refusals.read("close address", address, services.chain().wallet()::scriptOf);
            Refusals.check(ShutdownScript.isAcceptable(script, true),
                    "a channel can be closed to a segwit address only (BOLT 2, shutdown)");
        });
    }

    /** The checks that depend on the capacity. */
    void checkAgainst(long fundingSat, ChannelPolicy policy) {
        Refusals.within("the amount pushed in millisatoshi", request.pushMsat(), 0, fundingSat * 1000);
        request.limits().objection(fundingSat, policy).ifPresent(objection -> {
            throw Refusals.invalid(objection);
        });
    }

    /** The same for a channel of a batch or a PSBT. */
    void checkShared(ApiServices services) {
        Refusals.check(!fundMax && !hasFees() && memo.isEmpty() && utxos.isAny(), "fund_max, base_fee, fee_rate, memo,"
                + " outpoints and min_confs are for a channel that the wallet alone pays for, with a transaction of its"
                + " own");
        check(services);
    }

    /**
     * The peer's entity chooses between the formats that this allows: it knows what the connection has negotiated.
     *
     * @param funded the request with its final amount and feerate
     */
    PeerCommand.Open toPeer(OpenRequest funded, ApiServices services, PeerCommand.Status status,
            ActorRef<Effect.Outcome> replyTo) {
        boolean anchors = format.map(CommitmentFormat.ANCHORS::equals).orElse(true)
                && status.features().orElse(Features.EMPTY).supports(Features.ANCHORS);
        boolean zeroFee = format.map(CommitmentFormat.ZERO_FEE::equals)
                .orElseGet(() -> services.facts().features().supports(Features.ZERO_FEE_COMMITMENTS));
        return new PeerCommand.Open(funded, anchors, zeroFee, closeAddress, replyTo);
    }
}
