package lnhub.actors.chain;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** A chain from its first block to some tip. Unlike a {@link ScriptedChain} it can be shared, and come back. */
record SimBranch(List<Block> blocks) {
    private static final ChainTransaction OPEN = ScriptedChain.transaction("funding");
    static final OutPoint FUNDING = OPEN.outPoint(0);
    private static final ChainTransaction OURS = ScriptedChain.transaction("ours", FUNDING);
    private static final ChainTransaction THEIRS = ScriptedChain.transaction("theirs", FUNDING);
    private static final ChainTransaction TIMEOUT = ScriptedChain.transaction("timeout", output(OURS, 0));
    /** It shows no preimage, so no block waits for it. */
    static final OutPoint SECOND_STAGE = TIMEOUT.outPoint(0);
    /** Parents first. */
    private static final List<ChainTransaction> SPENDS = List.of(OURS, THEIRS, TIMEOUT,
            ScriptedChain.transaction("preimage", output(OURS, 0)),
            ScriptedChain.transaction("balance", output(OURS, 1)),
            ScriptedChain.transaction("sweep", SECOND_STAGE),
            ScriptedChain.transaction("success", output(THEIRS, 0)),
            ScriptedChain.transaction("remote", output(THEIRS, 1)));
    static final SimBranch FUNDED = new SimBranch(List.of(
            new Block(0, ScriptedChain.hash("first"), Bytes32.ZEROES, 0, List.of(OPEN))));

    private static OutPoint output(ChainTransaction transaction, int index) {
        return new OutPoint(transaction.txid(), index);
    }

    /** What a channel watches of this transaction. */
    static List<OutPoint> outputsOf(Bytes raw) {
        return raw.equals(TIMEOUT.raw()) ? List.of(SECOND_STAGE)
                : Stream.of(OURS, THEIRS).filter(close -> close.raw().equals(raw))
                        .flatMap(close -> Stream.of(output(close, 0), output(close, 1))).toList();
    }

    /** @param takes asked with the input of each transaction that the new block could have */
    SimBranch extended(Bytes32 hash, Predicate<OutPoint> takes) {
        SimBranch next = with(hash, List.of());
        List<ChainTransaction> mined = new ArrayList<>();
        for (ChainTransaction spend : SPENDS) {
            OutPoint input = spend.inputs().getFirst().outPoint();
            if (takes.test(input) && next.unspent(input).isPresent()) {
                mined.add(spend);
                next = with(hash, mined);
            }
        }
        return next;
    }

    private SimBranch with(Bytes32 hash, List<ChainTransaction> mined) {
        List<Block> more = new ArrayList<>(blocks);
        more.add(new Block(height() + 1, hash, last().hash(), 0, mined));
        return new SimBranch(more);
    }

    Block last() {
        return blocks.getLast();
    }

    int height() {
        return blocks.size() - 1;
    }

    Optional<Block> block(int height) {
        return height > height() ? Optional.empty() : Optional.of(blocks.get(height));
    }

    boolean has(Block block) {
        return block(block.height()).filter(block::equals).isPresent();
    }

    SimBranch upTo(int height) {
        return new SimBranch(blocks.subList(0, Math.clamp(height, 0, height()) + 1));
    }

    SimBranch sharedWith(SimBranch other) {
        return other.has(last()) ? this : upTo(height() - 1).sharedWith(other);
    }

    Optional<Unspent> unspent(OutPoint output) {
        Optional<Unspent> found = Optional.empty();
        for (Block block : blocks) {
            for (ChainTransaction transaction : block.transactions()) {
                if (transaction.txid().equals(output.txid())) {
                    TransactionOutput paid = transaction.outputs().getFirst();
                    found = Optional.of(new Unspent(output, paid.amountSat(), paid.scriptPubkey(), block.height(),
                            blocks.size() - block.height()));
                } else if (transaction.inputSpending(output).isPresent()) {
                    return Optional.empty();
                }
            }
        }
        return found;
    }

    /** All that a channel should know of it. */
    Map<OutPoint, Command.OutputSpent> spends() {
        Map<OutPoint, Command.OutputSpent> all = new TreeMap<>();
        blocks.forEach(block -> block.transactions().forEach(spend -> spend.inputs().forEach(input ->
                all.put(input.outPoint(),
                        new Command.OutputSpent(input.outPoint(), spend.raw(), block.height(), block.hash())))));
        return all;
    }

    /** For traces. */
    static String name(Object thing) {
        return switch (thing) {
            case Bytes raw -> new String(raw.unsafeArray(), StandardCharsets.US_ASCII);
            case Bytes32 hash -> "#" + hash.toString().substring(0, 3);
            case ChainTransaction transaction -> name(transaction.raw());
            case OutPoint output -> name(SPENDS.stream().filter(spend -> spend.txid().equals(output.txid()))
                    .findFirst().orElse(OPEN)) + ":" + output.index();
            case Tip tip -> tip.height() + name(tip.hash());
            case Block block -> name(block.tip()) + name(block.transactions());
            case SimBranch branch -> name(branch.blocks.subList(1, branch.blocks.size()));
            case Unspent unspent -> "unspent";
            case Command.OutputSpent spent -> name(spent.transaction()) + "@" + spent.height()
                    + name(spent.blockHash());
            case ChainWatcher.WatchOutputs asks -> "WatchOutputs" + name(List.copyOf(asks.watch().outputs()))
                    + " taken " + name(List.copyOf(asks.watch().taken()))
                    + " in " + name(List.copyOf(asks.watch().seen().values()));
            case ChainWatcher.Message message -> message.getClass().getSimpleName();
            case Optional<?> maybe -> maybe.map(SimBranch::name).orElse("none");
            case List<?> list -> list.stream().map(SimBranch::name).toList().toString();
            default -> thing.toString();
        };
    }
}
