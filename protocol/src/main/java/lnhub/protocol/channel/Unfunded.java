package lnhub.protocol.channel;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.channel.candidates.PendingSplice;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.candidates.Splices;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/**
 * Nothing is durable yet. A funder passes open_channel, accept_channel, the wallet's funding transaction, and records
 * with funding_created; a fundee passes open_channel, accept_channel, and records with funding_signed.
 */
public record Unfunded() implements ChannelState {
    private static final String ONLY_A_BACKUP =
            "please close this channel: we have lost our data, and have only a backup of what never changes in it";
    /** Of a commitment of ours that the peer has not signed, as far as we know. */
    public static final Signature NONE = Signature.wrap(new byte[Signature.SIZE]);

    /**
     * Of its commitments nothing is known, but that each is later than what we know. Where balances and a point of the
     * peer's must stand, there are some: none of them is ever used.
     */
    public static DataLost restored(Event.Restored event) {
        FundingOutput funding = event.funding();
        Event.Opened nothing = new Event.Opened(0, funding.capacitySat() * 1000, 0, funding.remoteKey(),
                event.openedAtHeight());
        Funded funded = first(event.params(), funding, nothing, NONE);
        Funded placed = event.place().map(funded::confirmed).orElse(funded);
        List<SpliceAttempt> attempts =
                event.candidates().stream().map(output -> SpliceAttempt.restored(placed.funding(), output)).toList();
        return new DataLost(attempts.isEmpty() ? placed
                : placed.with(Splices.NONE.with(Optional.of(PendingSplice.of(funding.outPoint(), attempts)))),
                ONLY_A_BACKUP);
    }

    // --- events ---

    @Override
    public ChannelState apply(Event event) {
        return switch (event) {
            case Event.FundingCreatedSent sent -> new AwaitingSignature(first(sent.params(),
                    new Funding(sent.funding(), Optional.of(sent.fundingTx()).filter(tx -> !tx.isEmpty()),
                            Optional.empty(), NONE, List.of(), Optional.empty()), sent.opened()));
            case Event.FundingSignedSent sent ->
                    new AwaitingReady(first(sent.params(), sent.funding(), sent.opened(), sent.signature()));
            case Event.Restored backup -> restored(backup);
            case Event.Imported imported -> imported(imported);
            default -> throw new IllegalStateException("cannot happen to an unfunded channel: " + event);
        };
    }

    private static Normal imported(Event.Imported event) {
        Commitments commitments = event.commitments();
        // Their incoming channels offer them again, and that must not make second HTLCs.
        Map<ChannelRef, List<Long>> answered = commitments.offered().htlcs().stream().map(Htlc.Offered::origin)
                .flatMap(origin -> origin instanceof Origin.Forwarded from && from.htlcId() >= 0 ? Stream.of(from)
                        : Stream.empty())
                .collect(Collectors.groupingBy(Origin.Forwarded::incoming, TreeMap::new,
                        Collectors.mapping(Origin.Forwarded::htlcId, Collectors.toList())));
        Debts debts = Debts.NONE.answering(answered, Map.of()).with(new RevokedQueue(event.revokedHtlcs(), List.of()));
        return new Normal(new Funded(commitments, debts,
                true, event.remoteAlias(), Optional.empty(), Optional.empty(),
                commitments.funding().shortChannelId().map(ShortChannelId::blockHeight).orElse(0), OptionalInt.empty(),
                OptionalInt.empty(), Optional.empty(), true, Splices.NONE));
    }

    /** At commitment 0. @param signature the peer's, of ours */
    public static Funded first(ChannelParams params, FundingOutput funding, Event.Opened opened, Signature signature) {
        return first(params, new Funding(funding, signature, List.of()), opened);
    }

    private static Funded first(ChannelParams params, Funding funding, Event.Opened opened) {
        Commitments commitments = Commitments.initial(params, funding, opened.localMsat(), opened.remoteMsat(),
                opened.feeratePerKw(), opened.remoteFirstPoint());
        return new Funded(commitments, Debts.NONE, false, Optional.empty(), Optional.empty(), Optional.empty(),
                opened.height(), OptionalInt.empty(), OptionalInt.empty(), Optional.empty(), false, Splices.NONE);
    }
}
