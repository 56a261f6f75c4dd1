package lnhub.protocol.transactions;

import java.util.List;

/**
 * How the transactions of a channel look (BOLT 3). Its channel_type fixes that (BOLT 2). Ask for the property that you
 * need and do not compare formats: each property is an exhaustive switch, so a new format has to answer all of them.
 */
public sealed interface CommitmentFormat {
    CommitmentFormat STATIC_REMOTE_KEY = new StaticRemoteKey();
    CommitmentFormat ANCHORS = new Anchors();
    CommitmentFormat ZERO_FEE = new ZeroFee();
    List<CommitmentFormat> ALL = List.of(STATIC_REMOTE_KEY, ANCHORS, ZERO_FEE);

    /** What each untrimmed HTLC output adds to a commitment transaction, in weight units. */
    int HTLC_OUTPUT_WEIGHT = 172;

    /** option_static_remotekey alone: all fees are fixed when the transactions are signed. */
    final class StaticRemoteKey implements CommitmentFormat {
        private StaticRemoteKey() {
        }

        @Override
        public String toString() {
            return "STATIC_REMOTE_KEY";
        }
    }

    /** option_anchors: the funder pays a low fee in advance, and either side can add to it. */
    final class Anchors implements CommitmentFormat {
        private Anchors() {
        }

        @Override
        public String toString() {
            return "ANCHORS";
        }
    }

    /** zero_fee_commitments: version 3 transactions without a fee, so that whoever publishes one pays all of it. */
    final class ZeroFee implements CommitmentFormat {
        private ZeroFee() {
        }

        @Override
        public String toString() {
            return "ZERO_FEE";
        }
    }

    /** The outputs of a commitment that exist only for a CPFP child. */
    enum AnchorOutputs { NONE, ONE_PER_SIDE, SHARED }

    /** @throws IllegalArgumentException when no format prints as this name */
    static CommitmentFormat valueOf(String name) {
        return ALL.stream().filter(format -> format.toString().equals(name)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + " is none of the formats " + ALL));
    }

    /** Of the commitment and of its HTLC transactions. */
    default int transactionVersion() {
        return switch (this) {
            case StaticRemoteKey _, Anchors _ -> UnsignedTransaction.DEFAULT_VERSION;
            case ZeroFee _ -> Truc.VERSION;
        };
    }

    default AnchorOutputs anchorOutputs() {
        return switch (this) {
            case StaticRemoteKey _ -> AnchorOutputs.NONE;
            case Anchors _ -> AnchorOutputs.ONE_PER_SIDE;
            case ZeroFee _ -> AnchorOutputs.SHARED;
        };
    }

    /** Whether a child from the wallet can pay for a commitment. The wallet keeps a reserve for such channels. */
    default boolean allowsCpfp() {
        return anchorOutputs() != AnchorOutputs.NONE;
    }

    /** What the funder pays for anchors, whether they are produced or not (BOLT 3, "Fee Payment"). */
    default long anchorsSat() {
        return switch (anchorOutputs()) {
            case NONE, SHARED -> 0;
            case ONE_PER_SIDE -> 2 * Trimming.ANCHOR_SAT;
        };
    }

    /** Whether the funder pays the commitment's fee in advance, at a feerate that update_fee changes. */
    default boolean funderPaysFee() {
        return switch (this) {
            case StaticRemoteKey _, Anchors _ -> true;
            case ZeroFee _ -> false;
        };
    }

    /**
     * Whether an HTLC transaction pays its fee out of the HTLC, at the commitment's feerate. If not, it has no fee of
     * its own and the wallet adds an input.
     */
    default boolean htlcPaysFee() {
        return switch (this) {
            case StaticRemoteKey _ -> true;
            case Anchors _, ZeroFee _ -> false;
        };
    }

    /** Of the signatures in commitment_signed (BOLT 5, "Generation of HTLC Transactions"). */
    default int htlcSighashType() {
        return switch (this) {
            case StaticRemoteKey _ -> UnsignedTransaction.SIGHASH_ALL;
            case Anchors _, ZeroFee _ -> UnsignedTransaction.SIGHASH_SINGLE_ANYONECANPAY;
        };
    }

    /** The relative lock on to_remote and on HTLC outputs, 0 or 1 blocks. Without one, to_remote is a P2WPKH. */
    default int outputCsv() {
        return switch (this) {
            case StaticRemoteKey _, ZeroFee _ -> 0;
            case Anchors _ -> 1;
        };
    }

    /** The most HTLCs that one side may accept (BOLT 2, max_accepted_htlcs). */
    default int maxHtlcs() {
        return switch (this) {
            case StaticRemoteKey _, Anchors _ -> 483;
            // So that a full commitment stays within Truc.MAX_WEIGHT.
            case ZeroFee _ -> 114;
        };
    }

    /** The expected weight of a commitment transaction (BOLT 3, "Fee Calculation"). */
    default int commitmentWeight(int untrimmedHtlcs) {
        return HTLC_OUTPUT_WEIGHT * untrimmedHtlcs + switch (this) {
            case StaticRemoteKey _ -> 724;
            case Anchors _ -> 1124;
            case ZeroFee _ -> 776;
        };
    }

    /**
     * The expected weight of an HTLC transaction with one input.
     *
     * @param offeredByHolder true for HTLC-timeout, false for HTLC-success
     */
    default int htlcTxWeight(boolean offeredByHolder) {
        return switch (this) {
            case StaticRemoteKey _, ZeroFee _ -> offeredByHolder ? 663 : 703;
            case Anchors _ -> offeredByHolder ? 666 : 706;
        };
    }
}
