package lnhub.protocol.signer.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** The signer's process in memory: the real rules and keys, rows that outlive a crash, and the chain follower. */
final class AttackedSigner implements SignerContext {
    static final SignerPolicy POLICY = new SignerPolicy(Bytes32.ZEROES, 150_000, 50_000, 1_000_000, 20_000, 15_000, 144,
            Set.of(AttackKeys.ALLOWED));
    static final int ESTIMATE_PER_KW = 1_000;
    /** The most that the signer allows at that estimate. */
    static final int MAX_FEERATE_PER_KW = 5_000;
    static final int BURIED_DEPTH = 3;

    final AttackChain chain;
    SignerState state = new SignerState();
    long nowMs = 1_700_000_000_000L;
    private final Set<Rule> enforced;
    private final Map<Object, Row> stored = new HashMap<>();
    private final List<Row.RevokedHtlcs> revoked = new ArrayList<>();
    private final Map<ChannelRef, LocalChannelSigner> signers = new HashMap<>();
    private List<OutPoint> lookedUp = List.of();

    AttackedSigner(AttackChain chain, Set<Rule> enforced) {
        this.chain = chain;
        this.enforced = enforced;
    }

    /** Another one with the same past, on a chain of its own. */
    AttackedSigner copy() {
        AttackedSigner copy = new AttackedSigner(chain.copy(), enforced);
        copy.nowMs = nowMs;
        copy.stored.putAll(stored);
        copy.revoked.addAll(revoked);
        copy.signers.putAll(signers);
        copy.restart();
        return copy;
    }

    void restart() {
        state = new SignerState();
        state.apply(List.copyOf(stored.values()));
    }

    Rules rules() {
        return new Rules(state, this, enforced);
    }

    Optional<SignerAnswer.Refused> commit(Outcome outcome) {
        state.apply(outcome.rows());
        for (Row row : outcome.rows()) {
            if (row instanceof Row.RevokedHtlcs htlcs) {
                revoked.add(htlcs);
            } else {
                stored.compute(row.key(), (_, _) -> row.isEmpty() ? null : row);
            }
        }
        return outcome.refusal();
    }

    // --- requests ---

    Outcome decide(ChannelRef ref, SignerRequest request) {
        lookedUp = Rules.inputs(request);
        return rules().decide(ref, request);
    }

    Outcome decide(WalletRequest request) {
        lookedUp = Rules.inputs(request);
        return rules().decide(request);
    }

    SignerAnswer answer(ChannelRef ref, SignerRequest request) {
        return answer(decide(ref, request), () -> keys(ref).answer(List.of(request)).getFirst());
    }

    /** What is granted and cannot be signed is stored all the same. */
    SignerAnswer answer(Outcome outcome, Supplier<SignerAnswer> signature) {
        Optional<SignerAnswer.Refused> refusal = commit(outcome);
        try {
            return refusal.isPresent() ? refusal.get() : signature.get();
        } catch (IllegalArgumentException | IndexOutOfBoundsException | ArithmeticException malformed) {
            return new SignerAnswer.Signatures(List.of());
        }
    }

    // --- the chain ---

    /** Connects what is buried. Of the blocks without transactions it takes only the last. */
    void follow() {
        int buried = chain.height - BURIED_DEPTH + 1;
        chain.blocks.subMap(Math.min(state.height(), buried), false, buried, true).forEach(this::connect);
        if (state.height() < buried) {
            connect(buried, List.of());
        }
    }

    private void connect(int height, List<ChainTransaction> block) {
        commit(rules().connect(height, Bytes32.ZEROES, block));
    }

    void punish() {
        rules().penalties(chain.height, chain.height, AttackKeys.RECEIVE)
                .forEach(penalty -> chain.confirm(penalty.transaction().signed(keys(penalty.channel()))));
    }

    // --- what the rules know ---

    @Override
    public SignerPolicy policy() {
        return POLICY;
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public int feeratePerKw() {
        return ESTIMATE_PER_KW;
    }

    @Override
    public boolean isWallet(Bytes script) {
        return AttackKeys.WALLET_KEYS.containsKey(script);
    }

    @Override
    public Optional<TransactionOutput> output(OutPoint outPoint) {
        return Optional.ofNullable(chain.unspent.get(outPoint)).filter(_ -> lookedUp.contains(outPoint));
    }

    @Override
    public LocalChannelSigner keys(ChannelRef channel) {
        return signers.computeIfAbsent(channel, _ -> new LocalChannelSigner(AttackKeys.ours(channel)));
    }

    @Override
    public List<RevokedHtlc> revokedHtlcs(ChannelRef channel, long commitmentNumber) {
        return revoked.stream().filter(row -> row.ref().equals(channel)).flatMap(row -> row.htlcs().stream())
                .filter(htlc -> htlc.isIn(commitmentNumber)).toList();
    }
}
