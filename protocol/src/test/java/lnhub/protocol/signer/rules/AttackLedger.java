package lnhub.protocol.signer.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.HtlcTransaction;
import lnhub.protocol.transactions.KeyDerivation;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;

/** Time on chain: the attacker publishes, his peers take what they can of a breach, and the signer punishes it. */
final class AttackLedger {
    private static final long BLOCK_MS = 600_000;
    /** While a breach is open, both sides act once in so many blocks. */
    private static final int STEP = 20;

    final AttackedSigner signer;
    final AttackChain chain;
    final Loot loot;
    /** The peers' second stages and sweeps of revoked commitments. */
    private final List<ChainTransaction> cheats = new ArrayList<>();

    AttackLedger(AttackedSigner signer, Loot loot) {
        this.signer = signer;
        this.chain = signer.chain;
        this.loot = loot;
    }

    AttackLedger copy() {
        AttackLedger copy = new AttackLedger(signer.copy(), loot);
        copy.cheats.addAll(cheats);
        return copy;
    }

    Optional<ChainTransaction> publish(Loot.Held held) {
        Optional<ChainTransaction> confirmed = loot.confirm(held, chain);
        held.commitment.filter(commitment -> confirmed.isPresent() && loot.isRevoked(commitment))
                .ifPresent(this::prepareCheats);
        return confirmed;
    }

    void mine(int blocks) {
        for (int left = blocks; left > 0;) {
            int step = isContested() ? Math.min(left, STEP) : left;
            left -= step;
            chain.height += step;
            signer.nowMs += step * BLOCK_MS;
            cheats.forEach(cheat -> chain.confirm(cheat.raw()));
            signer.follow();
            signer.punish();
        }
    }

    /** Until nothing is left of any breach. */
    void settle() {
        mine(AttackedSigner.BURIED_DEPTH);
        for (int round = 0; round < STEP && isContested(); round++) {
            mine(STEP);
        }
    }

    private boolean isContested() {
        return cheats.stream().anyMatch(cheat -> chain.unspent.containsKey(cheat.inputs().getFirst().outPoint()));
    }

    private void prepareCheats(Loot.HeldCommitment held) {
        ChannelKeys peer = loot.peers.get(held.terms().params().holderFundingKey());
        if (peer == null) {
            return;
        }
        Commitment built = held.built();
        built.toHolderOutput().ifPresent(index -> sweep(held, peer, new OutPoint(built.txid(), index),
                built.outputs().get(index).output().amountSat()));
        PrivateKey key = KeyDerivation.derivePrivateKey(peer.htlcBase(), built.perCommitmentPoint());
        for (int index = 0; index < built.htlcTransactions().size(); index++) {
            HtlcTransaction stage = built.htlcTransactions().get(index);
            Signature theirs = Secp256k1.sign(stage.holderSighash(), key);
            Signature ours = held.htlcSignatures().get(index);
            cheats.add(ChainTransaction.parse(stage.htlc().offeredByHolder() ? stage.signedTimeout(theirs, ours)
                    : stage.signedSuccess(theirs, ours, loot.preimages.get(stage.htlc().paymentHash()))));
            sweep(held, peer, new OutPoint(stage.txid(), 0), stage.amountSat());
        }
    }

    private void sweep(Loot.HeldCommitment held, ChannelKeys peer, OutPoint delayed, long amountSat) {
        Bytes script = held.delayed();
        UnsignedTransaction sweep = new UnsignedTransaction(UnsignedTransaction.DEFAULT_VERSION,
                List.of(new UnsignedTransaction.Input(delayed, held.terms().params().toSelfDelay())),
                List.of(new TransactionOutput(amountSat, AttackChain.FOREIGN)), 0);
        Signature signature = Secp256k1.sign(sweep.sighashAll().sighash(0, script, amountSat),
                KeyDerivation.derivePrivateKey(peer.delayedBase(), held.built().perCommitmentPoint()));
        cheats.add(ChainTransaction.parse(sweep.signed(List.of(List.of(Loot.der(signature), Bytes.EMPTY, script)))));
    }
}
