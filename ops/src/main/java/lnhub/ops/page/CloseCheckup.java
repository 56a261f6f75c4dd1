package lnhub.ops.page;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import lnhub.actors.rpc.PendingChannel;
import lnhub.persistence.tables.ChannelClosings;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.units.VisibleText;

/** Tells of force closes: which channel, who closed it and why, and whether anything is to be done. */
public final class CloseCheckup {
    private static final int MOST_NAMED = 8;
    private static final String BY_ITSELF = "Nothing is to be done: the hub sweeps the funds by itself.";

    private CloseCheckup() {
    }

    /** Breaches come first. @param breaches that have ended */
    public static List<Finding> findings(List<PendingChannel> pending, List<ChannelClosings.Closing> breaches,
            PeerNames names) {
        List<PendingChannel> forced = pending.stream().filter(CloseCheckup::isForced)
                .sorted(Comparator.comparing(channel -> !isBreach(channel))).toList();
        String headline = forced.size() + (forced.size() == 1 ? " channel is" : " channels are") + " force closing.";
        List<Finding> findings = new ArrayList<>();
        forced.stream().limit(MOST_NAMED).map(channel -> finding(channel, names))
                .forEach(finding -> findings.add(finding.headline().isEmpty() ? finding.headed(headline) : finding));
        if (forced.size() > MOST_NAMED) {
            findings.add(new Finding(false, forced.size() - MOST_NAMED + " more channels are force closing.",
                    "\"hub pendingchannels\" lists them.", headline));
        }
        breaches.forEach(ended -> findings.add(new Finding(false, "Breach: "
                + names.channel(ended.peer(), ended.shortChannelId(), ended.funding())
                + " was closed with a revoked commitment in block " + ended.height() + ".", String.format(Locale.ROOT,
                "The hub has swept %,d sat. Consider closing other channels with this peer.", ended.settledSat()),
                "A peer has breached a channel.")));
        return findings;
    }

    /** A peer can open channels that it never funds, and have them fail. */
    public static boolean isForced(PendingChannel channel) {
        return !channel.state().funded().awaitsFunding() && switch (channel.state()) {
            case OnChain onChain -> onChain.spend().map(spend -> !(spend instanceof FundingSpend.MutualClose))
                    .orElseGet(() -> !onChain.publishesMutualClose());
            case DataLost _ -> true;
            default -> false;
        };
    }

    public static boolean isBreach(PendingChannel channel) {
        return channel.state() instanceof OnChain onChain
                && onChain.spend().orElse(null) instanceof FundingSpend.Revoked;
    }

    private static Finding finding(PendingChannel channel, PeerNames names) {
        Funded funded = channel.state().funded();
        String name = names.channel(funded.params().remoteNodeId(), funded.routingId(), channel.channelPoint());
        if (!(channel.state() instanceof OnChain closing) || closing.spend().isEmpty() && closing.lost()) {
            return new Finding(true, "The hub has lost the state of " + name + ", so only the peer can close it.",
                    "The hub asks it to whenever it connects. If it stays away, contact its operator.");
        }
        Optional<String> cause = closing.ownCause().map(VisibleText::escape);
        Finding ours = new Finding(false, "The hub has force closed " + name + cause.map(": "::concat).orElse("") + ".",
                BY_ITSELF);
        return closing.spend().map(spend -> switch (spend) {
            case FundingSpend.Revoked _ -> new Finding(true, "Breach: the peer has closed " + name
                    + " with a revoked commitment.", "The hub claims all its funds as a penalty. Keep it running, with"
                    + " a funded wallet, until that has confirmed.", "A peer has breached a channel.");
            case FundingSpend.Ours own when own.age() == FundingSpend.Age.OUTDATED -> new Finding(true,
                    "A revoked commitment of ours has closed " + name + ", and the peer may take all its funds.",
                    "Find and stop whatever has published it: a copy of this node may be running.");
            case FundingSpend.Unknown unknown -> new Finding(true, "An unknown transaction has closed " + name + ": "
                    + unknown.why() + ".", "A key may have leaked, or the database is an old one. See the log.");
            case FundingSpend.Ours _, FundingSpend.MutualClose _ -> ours;
            case FundingSpend.Peers _, FundingSpend.PeersFuture _ -> new Finding(false, "The peer has force closed "
                    + name + cause.map(text -> ", as the hub was about to: " + text).orElse(", and gave no reason")
                    + ".", BY_ITSELF);
        }).orElse(ours);
    }
}
