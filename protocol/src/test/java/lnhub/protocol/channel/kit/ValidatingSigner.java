package lnhub.protocol.channel.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.signer.rules.Rules;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.SignerStatus;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.signer.rules.Account;
import lnhub.protocol.signer.rules.Budgets;
import lnhub.protocol.signer.rules.Outcome;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.signer.rules.SignedChannel;
import lnhub.protocol.signer.rules.SignerContext;
import lnhub.protocol.signer.rules.SignerPolicy;
import lnhub.protocol.signer.rules.SignerState;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;

/**
 * The real rules for all channels and the wallet of an honest node. They outlive its crashes, and a refusal that an
 * honest node must never meet fails the test. Their clock stands still, so a whole run has one day's budgets.
 */
public final class ValidatingSigner {
    private static final int BURIED_DEPTH = 3;
    private static final Set<Rule> LIMITS =
            EnumSet.of(Rule.DAILY_BUDGET, Rule.MAX_IN_FLIGHT, Rule.STOPPED);

    /** Each kind of request that was refused, with the rule. */
    public final Set<String> refusals = new TreeSet<>();
    private final TestNode node;
    private final boolean tight;
    private final SignerState state = new SignerState();
    private final Rules rules = new Rules(state, new World());
    private final Set<Bytes> wallet = new HashSet<>();
    private final List<Row.RevokedHtlcs> revoked = new ArrayList<>();
    private SignerPolicy policy = Records.with(SignerPolicy.defaults(TestNode.CHAIN), "minToSelfDelay",
            TestNode.SHORT_DELAY);
    private Optional<SimLedger> ledger = Optional.empty();
    private int height;
    private int highest;
    private int lag;
    private long claimFeesSpentSat;
    private boolean wasStopped;
    private boolean feesUnbounded;

    /** The node asks it from now on. */
    public ValidatingSigner(TestNode node, SignerMode mode, Collection<ChannelState> open) {
        this.node = node;
        this.tight = mode == SignerMode.TIGHT;
        node.validator = Optional.of(this);
        wallet.add(node.coinScript());
        List<Live> channels = open.stream().map(Live.class::cast).toList();
        channels.forEach(channel -> wallet.add(node.closeScript(channel.funded().params().ref())));
        assertThat(apply(rules.adopt(channels))).as("a refusal of the adoption").isEmpty();
    }

    /** @param setting a component of {@link SignerPolicy} */
    public ValidatingSigner limit(String setting, long sat) {
        policy = Records.with(policy, setting, sat);
        return this;
    }

    /** For feerates beyond the sweeper's promise: claims may then need more than both budgets and their allowance. */
    public void expectUnboundedFees() {
        feesUnbounded = true;
    }

    public SignerPolicy policy() {
        return policy;
    }

    private Optional<SignerAnswer.Refused> apply(Outcome outcome) {
        state.apply(outcome.rows());
        outcome.rows().stream().filter(Row.RevokedHtlcs.class::isInstance).map(Row.RevokedHtlcs.class::cast)
                .forEach(revoked::add);
        return outcome.refusal();
    }

    private Optional<SignerAnswer.Refused> applyClaim(Outcome outcome) {
        claimFeesSpentSat -= accounts().budget().usedSat();
        apply(outcome);
        claimFeesSpentSat += accounts().budget().usedSat();
        return outcome.refusal();
    }

    public long claimFeesSpentSat() {
        return claimFeesSpentSat;
    }

    // --- requests ---

    /** @param replaced whether another incarnation has the channel by now */
    Optional<SignerAnswer.Refused> decide(Journal journal, SignerRequest request, boolean replaced) {
        wallet.add(node.closeScript(journal.ref));
        Optional<SignerAnswer.Refused> refusal = request instanceof SignerRequest.SignClaim
                ? applyClaim(rules.decide(journal.ref, request)) : apply(rules.decide(journal.ref, request));
        refusal.filter(_ -> !replaced).ifPresent(refused -> note(request, refused, switch (refused.rule()) {
            case BURIED_FUNDING -> lag > 0 || height < highest;
            // A splice that was buried is undone, and the peer no longer signs on its parent.
            case SIGNED_SUCCESSOR -> height < highest;
            case KNOWN_INPUTS -> Rules.inputs(request).stream().anyMatch(this::isSpentOrUndone);
            case FINAL_CLOSE -> !(journal.durable() instanceof OnChain ending && ending.spend().isPresent());
            case DAILY_FEE_BUDGET -> request instanceof SignerRequest.SignClaim ? feesUnbounded
                    : tight && request instanceof SignerRequest.Approval;
            default -> tight && request instanceof SignerRequest.Approval && LIMITS.contains(refused.rule());
        }));
        return refusal;
    }

    /** @return whether it is granted */
    public boolean grants(WalletRequest request) {
        Optional<SignerAnswer.Refused> refusal = apply(rules.decide(request));
        refusal.ifPresent(refused -> note(request, refused, refused.rule() == Rule.KNOWN_INPUTS
                && Rules.inputs(request).stream().anyMatch(this::isSpentOrUndone)));
        return refusal.isEmpty();
    }

    /** No mempool would take its spender either. */
    private boolean isSpentOrUndone(OutPoint input) {
        return ledger.orElseThrow().wasConfirmed(input) && ledger.orElseThrow().output(input).isEmpty();
    }

    private void note(Object request, SignerAnswer.Refused refused, boolean expected) {
        String name = request.getClass().getSimpleName();
        if (!expected) {
            throw new AssertionError("an honest node is never refused: " + node + "'s " + name + ": " + refused.text());
        }
        refusals.add(name + " " + refused.rule().label());
    }

    // --- the chain and the operator ---

    /** @param blocksBehind of its bitcoind, compared with the node's */
    public ValidatingSigner follow(SimLedger chain, int blocksBehind) {
        lag = blocksBehind;
        ledger = Optional.of(chain);
        height = chain.height();
        chain.followers.add(() -> catchUp(BURIED_DEPTH + lag));
        return this;
    }

    private void catchUp(int depth) {
        SimLedger chain = ledger.orElseThrow();
        if (chain.height() < height) {
            assertRunning();
            highest = Math.max(highest, height);
            height = chain.height();
            Optional<Budgets> before = state.rows().stream().filter(Budgets.class::isInstance)
                    .map(Budgets.class::cast).findFirst();
            apply(rules.disconnect(height + 1));
            assertThat(state.stopped()).as("a stop after a deep reorganisation").isPresent();
            // As the operator's resume, but what was spent stays on the books for the final check.
            apply(before.map(row -> Outcome.granted(List.of(row))).orElseGet(rules::resume));
        }
        while (height <= chain.height() - depth) {
            height++;
            apply(rules.connect(height, chain.hash(height), chain.transactions(height)));
        }
    }

    /** As a deep reorganisation does that has undone nothing of the node's. */
    public void stop() {
        wasStopped = true;
        apply(rules.disconnect(Integer.MAX_VALUE));
    }

    // --- the accounts ---

    public SignerStatus.Accounts accounts() {
        return rules.accounts();
    }

    private void assertRunning() {
        assertThat(state.stopped().filter(_ -> !wasStopped)).as("why %s's signer has stopped", node).isEmpty();
    }

    /**
     * Once all is quiet, and every block is taken as buried.
     *
     * @param leastMsat and {@code mostMsat} are the bounds of what has really left the node
     * @param openMsat the most that can be in HTLCs that the node leaves alone
     */
    public void checkAccounts(long leastMsat, long mostMsat, long openMsat) {
        ledger.ifPresent(_ -> catchUp(1));
        assertRunning();
        long exposedMsat = state.channels().stream().mapToLong(SignedChannel::exposedMsat).sum();
        assertThat(accounts().inFlight().usedSat()).as(() -> "in flight at " + node + ": " + state.rows().stream()
                .filter(Account.class::isInstance).toList())
                .isLessThanOrEqualTo(Math.ceilDiv(exposedMsat + openMsat, 1000));
        assertThat(accounts().budget().usedSat()).as("what %s's signer has booked as spending", node)
                .isBetween(leastMsat / 1000, Math.ceilDiv(mostMsat + openMsat, 1000));
    }

    private final class World implements SignerContext {

        @Override
        public SignerPolicy policy() {
            return policy;
        }

        @Override
        public long nowMs() {
            return 0;
        }

        @Override
        public int feeratePerKw() {
            return node.feerates().feerateWithin(1);
        }

        @Override
        public boolean isWallet(Bytes script) {
            return wallet.contains(script);
        }

        @Override
        public Optional<TransactionOutput> output(OutPoint outPoint) {
            return ledger.flatMap(chain -> chain.output(outPoint));
        }

        @Override
        public ChannelPublicKeys keys(ChannelRef channel) {
            return node.signer(channel);
        }

        @Override
        public List<RevokedHtlc> revokedHtlcs(ChannelRef channel, long commitmentNumber) {
            return revoked.stream().filter(row -> row.ref().equals(channel)).flatMap(row -> row.htlcs().stream())
                    .toList();
        }
    }
}
