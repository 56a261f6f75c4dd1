package lnhub.ops.page;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import lnhub.actors.chain.WalletBalance;
import lnhub.actors.directory.NodeMember;
import lnhub.actors.forward.Reputations;
import lnhub.actors.rpc.ChannelView;
import lnhub.actors.rpc.NodeInfo;
import lnhub.actors.rpc.PendingChannel;
import lnhub.actors.signer.RemoteSigner;
import lnhub.actors.tower.TowerCalls;
import lnhub.protocol.channel.Balances;
import lnhub.protocol.channel.enforcement.PendingClaim;

/** Whether everything is well, and if not, what somebody should do about it. */
public final class Checkup {
    /** After each block the hub is behind for a moment. */
    private static final long BEHIND_NANOS = 30_000_000_000L;
    private static final long SLOW_WRITE_MS = 2_000;
    /** In blocks. */
    private static final int SOON = 6;
    private static final Duration LATE_FOR_TOWER = Duration.ofMinutes(10);
    private static final Duration DROPS_SHOWN_FOR = Duration.ofDays(1);

    private final LongSupplier nanoTime;
    private final List<String> misreadSettings;
    private final Supplier<List<DatabaseCheck>> databaseChecks;
    private final Optional<RemoteSigner> signer;
    private final JammingCheckup jamming;
    private final InstantSource clock;
    private Optional<Long> behindSince = Optional.empty();

    /**
     * What the node has told; empty: it has not.
     *
     * @param failures why it could not tell more
     */
    public record Facts(Optional<NodeInfo> info, List<NodeMember> members, Optional<List<ChannelView>> channels,
            List<PendingChannel> pending, Optional<WalletBalance> wallet, List<String> failures,
            Optional<TowerCalls.Stats> towers) {

        private int height() {
            return info.map(NodeInfo::blockHeight).orElse(0);
        }
    }

    /** @param nanoTime only goes forward */
    public Checkup(LongSupplier nanoTime, List<String> misreadSettings, Supplier<List<DatabaseCheck>> databaseChecks,
            Optional<RemoteSigner> signer, Reputations reputations, InstantSource clock) {
        this.nanoTime = nanoTime;
        this.misreadSettings = misreadSettings;
        this.databaseChecks = databaseChecks;
        this.signer = signer;
        this.jamming = new JammingCheckup(reputations, nanoTime);
        this.clock = clock;
    }

    /** What somebody must do comes first. No two have the same first sentence. */
    public synchronized List<Finding> findings(Facts facts) {
        List<Finding> findings = new ArrayList<>();
        databaseChecks.get().stream().filter(DatabaseCheck::failed).forEach(check ->
                findings.add(new Finding(true, "The database is unsafe: " + check.problem(), check.remedy()).headed()));
        List<Finding> ofSigner = signer.map(remote -> SignerCheckup.findings(remote, clock.instant()))
                .orElse(List.of());
        ofSigner.forEach(finding -> findings.add(finding.headed(ofSigner.getFirst().what())));
        misreadSettings.stream().distinct().forEach(fault -> findings.add(new Finding(true,
                "A setting is wrong: " + fault + ".", "Correct it, and restart the hub.")
                .headed("A setting is wrong.")));
        facts.info().ifPresent(info -> chain(info, findings));
        facts.members().forEach(member -> process(member, findings));
        claims(facts, findings);
        facts.wallet().ifPresent(wallet -> wallet(wallet, findings));
        facts.towers().ifPresent(stats -> towers(stats, findings));
        facts.channels().ifPresent(channels -> channels(channels, facts, findings));
        facts.channels().flatMap(jamming::finding).ifPresent(findings::add);
        facts.failures().stream().distinct().forEach(failure -> findings.add(new Finding(false,
                "Not everything can be shown: " + failure + ".", "The hub is asked again by itself.")));
        findings.sort(Comparator.comparing(Finding::needed).reversed());
        return List.copyOf(findings);
    }

    private void chain(NodeInfo info, List<Finding> findings) {
        if (info.syncedToChain()) {
            behindSince = Optional.empty();
            return;
        }
        long since = behindSince.orElseGet(nanoTime::getAsLong);
        behindSince = Optional.of(since);
        if (nanoTime.getAsLong() - since >= BEHIND_NANOS) {
            findings.add(new Finding(true, "The hub is not synced to chain.",
                    "See whether bitcoind runs, answers and has peers; the hub catches up by itself."));
        }
    }

    public static Finding deadProcess(String address) {
        return new Finding(true, "Process " + address + " has died.",
                "The others have taken its channels over. Start it again, and see its log.");
    }

    private static void process(NodeMember member, List<Finding> findings) {
        if (member.state() == NodeMember.State.UNREACHABLE) {
            findings.add(new Finding(true, "Process " + member.address() + " does not answer.",
                    "The others take its channels over. Start it again, unless your supervisor does."));
        }
        member.load().filter(load -> load.journalLagMs() >= SLOW_WRITE_MS).ifPresent(load ->
                findings.add(new Finding(true, "Process " + member.address() + " waits for its database.",
                        "Payments wait with it: see what keeps the database, or its disk, busy.")));
        member.hosted().filter(hosted -> hosted.moving() > 0).ifPresent(hosted ->
                findings.add(new Finding(false, "Channels move away from process " + member.address() + ".",
                        "Payments through them wait for a moment.")));
    }

    /** What could be taken since the last block, and is not. */
    private static void claims(Facts facts, List<Finding> findings) {
        List<PendingClaim> waiting = facts.pending().stream().flatMap(channel -> channel.claims().stream())
                .filter(claim -> claim.published().isEmpty() && claim.deadline().isPresent()
                        && !claim.overBudget() && claim.fromHeight() < facts.height()).toList();
        if (!waiting.isEmpty()) {
            int deadline = waiting.stream().mapToInt(claim -> claim.deadline().orElseThrow()).min().orElseThrow();
            findings.add(new Finding(true, sat(waiting.stream().mapToLong(PendingClaim::amountSat).sum())
                    + " on chain are not swept yet: the wallet has no UTXO for the fee.",
                    "Send some to an address of \"hub newaddress\". From block " + deadline
                            + " on a peer may take them."));
        }
    }

    private static void wallet(WalletBalance wallet, List<Finding> findings) {
        long lacking = wallet.feeReserveSat() - wallet.confirmedSat() - wallet.unconfirmedSat();
        if (lacking > 0) {
            findings.add(new Finding(true, "The wallet is below the anchor reserve.",
                    "Send " + sat(lacking) + " to an address of \"hub newaddress\"."));
        } else if (lacking + wallet.uncountedSat() > 0) {
            findings.add(new Finding(true, "The wallet's UTXOs are too small to pay the fees of force closes.",
                    "Merge them with \"hub wallet consolidate\", or send " + sat(lacking + wallet.uncountedSat())
                            + " to an address of \"hub newaddress\"."));
        }
    }

    private static void towers(TowerCalls.Stats stats, List<Finding> findings) {
        if (stats.sinceDropped().filter(since -> since.compareTo(DROPS_SHOWN_FOR) < 0).isPresent()) {
            findings.add(new Finding(true, "Revoked states were dropped in the last 24 hours, and no watchtower"
                    + " has them.", "The backlog was full. Add a faster tower, or raise hub.watchtowers.max-backlog."));
        }
        if (stats.longestWait().compareTo(LATE_FOR_TOWER) >= 0) {
            findings.add(new Finding(true, String.format(Locale.ROOT,
                    "The watchtower backlog is %,d, and its oldest state has waited for %,d minutes.",
                    stats.totals().pending(), stats.longestWait().toMinutes()),
                    "The log says why a tower fails. Repair it, or add another with \"hub wtclient add\"."));
        }
    }

    private static void channels(List<ChannelView> channels, Facts facts, List<Finding> findings) {
        if (channels.isEmpty() && facts.pending().isEmpty()) {
            findings.add(new Finding(false, "No channel is open, so nothing is forwarded.",
                    "Open one with \"hub openchannel\"."));
        }
        long away = channels.stream().filter(channel -> !channel.active()).count();
        if (away > 0) {
            boolean most = channels.size() > 2 && away * 2 > channels.size();
            findings.add(new Finding(most, away + " of " + channels.size() + " channels "
                    + (away == 1 ? "waits for its peer." : "wait for their peers."),
                    (most ? "See whether this machine reaches the network. " : "")
                            + "The hub connects again by itself."));
        }
        List<Balances.InFlight> late = channels.stream().flatMap(channel -> channel.balances().htlcs().stream())
                .filter(htlc -> !htlc.incoming() && htlc.cltvExpiry() <= facts.height() + SOON).toList();
        if (!late.isEmpty()) {
            findings.add(new Finding(false, "A peer holds an HTLC that expires at block "
                    + late.stream().mapToLong(Balances.InFlight::cltvExpiry).min().orElseThrow() + ".",
                    "Then the hub force closes the channel, and claims the HTLC on chain."));
        }
    }

    private static String sat(long amount) {
        return String.format(Locale.ROOT, "%,d sat", amount);
    }
}
