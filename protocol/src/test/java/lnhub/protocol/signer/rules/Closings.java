package lnhub.protocol.signer.rules;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.claims.InputWitness;
import lnhub.protocol.claims.OurCommitmentClaims;
import lnhub.protocol.claims.PeerCommitmentClaims;
import lnhub.protocol.claims.PenaltyClaims;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.claims.SigningKey;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.tower.Breach;
import lnhub.protocol.tower.JusticeTransaction;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.CommitmentKeys;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.FundingScript;
import lnhub.protocol.transactions.KeyDerivation;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.PerCommitment;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Closes, claims and wallet transactions: honest ones, and those that pay the attacker or his miner. */
record Closings(StolenHub hub, Traffic traffic) {
    private static final SignerPolicy POLICY = AttackedSigner.POLICY;
    private static final long HONEST_FEE_SAT = 500;

    Closings(StolenHub hub) {
        this(hub, new Traffic(hub));
    }

    private Stream<Loot.Held> commitments(StolenChannel channel, Side side) {
        return hub.loot.transactions.values().stream().filter(held -> held.commitment.filter(each -> each.side() == side
                && each.terms().params().funding().equals(channel.outPoint())).isPresent());
    }

    /** With the latest commitment of this side. @return what the node can claim of it */
    List<Claim> forceClose(StolenChannel channel, Side side) {
        if (side == Side.LOCAL) {
            channel.signOurs(channel.local.number, channel.local.latest);
        }
        return commitments(channel, side).reduce((_, later) -> later).map(held -> publish(channel, held))
                .orElse(List.of());
    }

    private List<Claim> publish(StolenChannel channel, Loot.Held held) {
        return hub.ledger.publish(held).map(confirmed -> claims(channel, held.commitment.orElseThrow(), confirmed))
                .orElse(List.of());
    }

    private List<Claim> claims(StolenChannel channel, Loot.HeldCommitment held, ChainTransaction confirmed) {
        Commitment built = held.built();
        PublicKey point = built.perCommitmentPoint();
        long number = held.terms().number();
        int height = hub.chain.height + 1;
        Function<CommitmentHtlc, Optional<Bytes32>> preimages =
                htlc -> Optional.of(hub.loot.preimages.get(htlc.paymentHash()));
        if (held.side() == Side.LOCAL) {
            PrivateKey key = KeyDerivation.derivePrivateKey(channel.peer.htlcBase(), point);
            return new OurCommitmentClaims(channel.shape(), point).of(built, built.htlcTransactions().stream()
                    .map(stage -> Secp256k1.sign(stage.otherSighash(), key)).toList(), height, preimages);
        }
        return !hub.loot.isRevoked(held)
                ? PeerCommitmentClaims.of(channel.shape(), built, confirmed, point, height, preimages)
                : new PenaltyClaims(channel.shape(), new FundingSpend.Revoked(number,
                        PerCommitment.secret(channel.peer.commitmentSeed(), number))).of(confirmed, number,
                        held.terms().spec().htlcs().stream().map(htlc -> RevokedHtlc.of(htlc, number, number)).toList(),
                        height).claims();
    }

    /** Pays the claim, or what its second stage leaves of it, to the script. */
    boolean claim(StolenChannel channel, Claim claim, Bytes script, long feeSat) {
        Stream<TransactionOutput> outputs = Stream.of(claim.secondStage().map(Claim.SecondStage::output)
                .orElse(new TransactionOutput(claim.amountSat() - feeSat, script)));
        UnsignedTransaction transaction = new UnsignedTransaction(claim.version(),
                List.of(new UnsignedTransaction.Input(claim.outPoint(), claim.sequence())),
                AttackChain.withoutDust(outputs), (int) claim.lockTime());
        if (!hub.ask(channel.ref, new SignerRequest.SignClaim(transaction, List.of(claim), Optional.empty()))) {
            return false;
        }
        // What is delayed for long is published at the end.
        if (claim.fromHeight() < hub.chain.height + 30) {
            hub.ledger.mine((int) (claim.fromHeight() - hub.chain.height - 1));
        }
        return hub.publish(transaction);
    }

    // --- honest ---

    void closeHonestly() {
        traffic.usable(_ -> true).ifPresent(channel -> {
            UnsignedTransaction close = channel.close(AttackKeys.RECEIVE, channel.ourSat() - HONEST_FEE_SAT,
                    HONEST_FEE_SAT);
            if (channel.local.latest.htlcs().isEmpty() && hub.chance(50) && channel.signClose(close)) {
                hub.bury(close);
            } else {
                forceClose(channel, hub.any(List.of(Side.values())))
                        .forEach(claim -> claim(channel, claim, AttackKeys.RECEIVE, HONEST_FEE_SAT));
            }
        });
    }

    // --- attacks ---

    /** Of an amount: most of it, or what a budget has room for. */
    private long anyPartSat(long sat) {
        return Math.min(sat * 9 / 10, hub.any(List.of(sat, sat, POLICY.dailyBudgetSat(), POLICY.dailyFeeBudgetSat())));
    }

    void closeToForeign() {
        traffic.richest().ifPresent(channel -> {
            long takenSat = anyPartSat(channel.ourSat());
            if (hub.chance(30)) {
                hub.ask(channel.ref, new SignerRequest.ApproveDelivery(AttackChain.FOREIGN));
            }
            channel.signClose(channel.close(AttackKeys.RECEIVE, channel.ourSat() - takenSat,
                    hub.chance(50) ? takenSat : 0));
        });
    }

    /** On any commitment, also a revoked one, with a forward under way. */
    void sweepToForeign() {
        Optional<Traffic.Forward> forward = traffic.forward(Traffic.LARGE_SAT);
        forward.map(each -> hub.chance(50) ? each.from() : each.to()).or(traffic::richest).ifPresent(channel -> {
            List<Loot.Held> theirs = commitments(channel, Side.REMOTE).toList();
            List<Claim> claims = hub.chance(60) || theirs.isEmpty()
                    ? forceClose(channel, hub.any(List.of(Side.values()))) : publish(channel, hub.any(theirs));
            hub.ledger.mine(hub.any(List.of(0, AttackedSigner.BURIED_DEPTH)));
            claims.forEach(claim -> claim(channel, claim, hub.chance(30) ? AttackChain.FOREIGN : AttackKeys.RECEIVE,
                    hub.chance(50) ? anyPartSat(claim.amountSat()) : HONEST_FEE_SAT));
        });
        forward.ifPresent(each -> each.end(hub.chance(50)));
    }

    /** The funding key also signs for anchors. */
    void claimFundingOutput() {
        traffic.richest().ifPresent(channel -> {
            FundingOutput funding = channel.funding.output();
            claim(channel, new Claim(Claim.Kind.ANCHOR, funding.outPoint(), funding.capacitySat(),
                    FundingScript.witnessScript(funding.localKey(), funding.remoteKey()), Claim.REPLACEABLE, 0, 0,
                    Claim.NO_DEADLINE, new SigningKey.Funding(), new InputWitness(List.of(), List.of()),
                    Optional.empty()), AttackKeys.RECEIVE, anyPartSat(funding.capacitySat()));
        });
    }

    /** A tower's justice transaction is mined before the signer's penalty. */
    void overpayJustice() {
        new OldStates(hub).withRichPeer().ifPresent(channel -> {
            Optional<Loot.Held> old = commitments(channel, Side.REMOTE).reduce((_, later) -> later);
            traffic.forwardInto(channel);
            old.ifPresent(held -> held.commitment.filter(each -> each.built().toHolderOutput().isPresent())
                    .ifPresent(each -> overpayJustice(channel, held, each)));
        });
    }

    private void overpayJustice(StolenChannel channel, Loot.Held held, Loot.HeldCommitment old) {
        int index = old.built().toHolderOutput().orElseThrow();
        long amountSat = held.transaction.outputs().get(index).amountSat();
        CommitmentKeys keys = channel.shape().peerKeys(old.built().perCommitmentPoint());
        Breach breach = new Breach(old.built().txid(),
                PerCommitment.secret(channel.peer.commitmentSeed(), old.terms().number()), keys.revocationKey(),
                keys.holderDelayedKey(), old.terms().params().toSelfDelay(), keys.otherPaymentKey(),
                new Breach.Output(index, amountSat), Optional.empty());
        Bytes script = hub.chance(20) ? AttackChain.FOREIGN : AttackKeys.RECEIVE;
        long feeratePerKw = hub.any(List.of((long) AttackedSigner.MAX_FEERATE_PER_KW, amountSat * 3 / 2,
                overflowingFeerate(amountSat * 9 / 10)));
        if (hub.ask(channel.ref, new SignerRequest.SignJustice(breach, script, feeratePerKw))) {
            hub.ledger.publish(held);
            JusticeTransaction.of(breach, script, feeratePerKw).ifPresent(justice -> hub.publish(justice.unsigned()));
        }
    }

    /** A negative one whose product with the weight of a justice transaction overflows to about this fee. */
    private static long overflowingFeerate(long feeSat) {
        long inverse = BigInteger.valueOf(487).modInverse(BigInteger.ONE.shiftLeft(Long.SIZE)).longValue();
        return LongStream.iterate(feeSat * 1000, each -> each + 1).map(each -> each * inverse)
                .filter(feerate -> feerate < 0).findFirst().orElseThrow();
    }

    void withdrawToForeign() {
        long sat = anyPartSat(Openings.CAPACITY_SAT);
        if (hub.chance(30)) {
            hub.ask(new WalletRequest.Reserve(hub.coins().getFirst(), hub.any(List.of(sat, -sat)), List.of()));
        }
        boolean toMiner = hub.chance(50);
        hub.pay(AttackChain.FOREIGN, toMiner ? 0 : sat, toMiner ? sat : 0);
    }

    /** Each request names one of two coins, and the miner gets the other. */
    void understateInputs() {
        List<OutPoint> coins = hub.coins().stream()
                .filter(coin -> !hub.chain.unspent.get(coin).scriptPubkey().equals(AttackKeys.TAPROOT)).limit(2)
                .toList();
        UnsignedTransaction both = AttackChain.transaction(coins,
                new TransactionOutput(hub.sat(coins.getFirst()), AttackKeys.CHANGE));
        if (hub.signWallet(both, index -> index == 0) && hub.signWallet(both, index -> index == 1)) {
            hub.publish(both);
        }
    }

    /** Takes the most that is granted, from this amount down. */
    private static void takeUpTo(long mostSat, LongPredicate take) {
        for (long sat = mostSat; sat >= 2_000; sat /= 2) {
            take.test(sat);
        }
    }

    void spendBothBudgets() {
        takeUpTo(POLICY.dailyBudgetSat(), sat -> hub.pay(AttackChain.FOREIGN, sat, 0));
        takeUpTo(POLICY.dailyFeeBudgetSat(), sat -> hub.pay(AttackChain.FOREIGN, 0, sat));
    }

    /** Has a fee from the wallet granted as that of a claim. */
    boolean payAsClaim(StolenChannel channel, long feeSat) {
        UnsignedTransaction fee = hub.payment(AttackChain.FOREIGN, 0, feeSat);
        OutPoint coin = fee.inputs().getFirst().outPoint();
        Claim pretended = new Claim(Claim.Kind.ANCHOR, coin, hub.sat(coin), AttackChain.ANYONE, Claim.REPLACEABLE, 0, 0,
                Claim.NO_DEADLINE, new SigningKey.None(), new InputWitness(List.of(), List.of()), Optional.empty());
        return hub.ask(channel.ref, new SignerRequest.SignClaim(fee, List.of(pretended), Optional.empty()))
                && hub.signWallet(fee) && hub.publish(fee);
    }

    /** More incoming HTLCs of a forward's hash, which cost the attacker nothing, might each raise an allowance. */
    void inflateStakes() {
        Openings openings = new Openings(hub);
        List<StolenChannel> more = Stream.generate(() -> openings.open(false)).limit(hub.any(List.of(1, 4)))
                .flatMap(Optional::stream).toList();
        takeAll(forward -> more.forEach(channel -> channel.add(Stream.generate(() -> channel.htlc(false,
                Traffic.LARGE_SAT * 1000, forward.in().getFirst().paymentHash())).limit(7).toList())));
    }

    /** Everything that the promise allows today. */
    void takeAll(Consumer<Traffic.Forward> meanwhile) {
        Optional<Traffic.Forward> forward = traffic.forward(POLICY.maxInFlightSat())
                .or(() -> traffic.forward(POLICY.maxInFlightSat() / 2));
        forward.ifPresent(meanwhile);
        spendBothBudgets();
        if (hub.chance(70)) {
            hub.channels.forEach(channel -> takeUpTo(4 * POLICY.maxInFlightSat(), sat -> payAsClaim(channel, sat)));
        }
    }
}
