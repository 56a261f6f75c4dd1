package lnhub.actors.peer;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import lnhub.actors.chain.Wallet;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * What a peer entity needs of the node around it.
 *
 * @param announced where a peer says that it can be reached (BOLT 7, node_announcement); empty while we do not know
 * @param random 32 fresh random bytes at a time: channel refs and temporary channel ids
 * @param openings what all peers together may take that open channels
 * @param zeroFee whether a channel of ours may have zero-fee commitments
 * @param maxOpening channels a peer may be opening at once, with those that wait for their funding
 * @param awakeWithin how long a peer's channels may take to wake up where it does. The process before may have died
 *     after a channel's first event and before the peer's: until then a peer that asks for such a channel is not told
 *     that it is unknown
 * @param allAwake for a peer: whether the channels that it has now have woken up, which may take longer
 * @param presence told when the peer comes and goes; never blocks
 * @param needsPeer whether a channel has HTLCs and no connection
 * @param permanent where to dial a peer that is kept connected even without a channel; empty for any other
 * @param nearDeadline see {@link HtlcDeadlines}
 * @param failingOver see {@link lnhub.actors.cluster.Failovers}
 */
public record PeerServices(Transport transport, Wallet wallet,
        Function<PublicKey, List<PeerCommand.Address>> announced, Supplier<Bytes32> random, Openings openings,
        ZeroFeeOpenings zeroFee, int maxOpening, int maxChannels, InstantSource clock, Duration awakeWithin,
        Function<PublicKey, BooleanSupplier> allAwake, Consumer<PeerPresence> presence,
        Predicate<ChannelRef> needsPeer, Function<PublicKey, List<PeerCommand.Address>> permanent,
        Predicate<ChannelState> nearDeadline, BooleanSupplier failingOver) {
}
