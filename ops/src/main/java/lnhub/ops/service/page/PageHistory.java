package lnhub.ops.service.page;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.actors.directory.CloseKind;
import lnhub.actors.rpc.ChannelLives;
import lnhub.ops.hubrpc.PageChannel;
import lnhub.ops.hubrpc.PageOnChain;
import lnhub.protocol.books.Movement;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ShortChannelId;

/** The confirmed transactions of a channel, in words. */
record PageHistory(PageChannel row, ChannelLives.Life life, int height) {

    List<PageOnChain> lines() {
        List<PageOnChain> lines = new ArrayList<>();
        if (!has(Movement.Kind.OPENING) && !row.getPhase().equals(PageChannels.OPENING)) {
            lines.add(opening());
        }
        life.steps().forEach(step -> lines.add(PageOnChain.newBuilder().setWhat(what(step))
                .setTxid(PageChain.txid(step.txid())).setHeight(step.height())
                .setAmount(Math.abs(step.transferMsat()) / 1000).setFeeMsat(step.feeMsat()).build()));
        life.closing().filter(closing -> closing.ended() && !has(Movement.Kind.CLOSING)).ifPresent(closing ->
                lines.add(PageOnChain.newBuilder().setWhat(close()).setHeight(closing.height())
                        .setTxid(closing.height() == 0 ? "" : PageChain.txid(closing.txid()))
                        .setAmount(closing.settledSat()).build()));
        return lines;
    }

    private boolean has(Movement.Kind kind) {
        return life.steps().stream().anyMatch(step -> step.kind() == kind);
    }

    /** The books have none of a channel that the peer has funded, or that came from lnd. */
    private PageOnChain opening() {
        Optional<OutPoint> spliced = life.steps().stream().filter(step -> step.kind() == Movement.Kind.SPLICE)
                .map(ChannelLives.Step::output).findFirst();
        // The alias of a zero-conf channel may name any block.
        int block = Stream.concat(row.getFormerChanIdsList().stream(), Stream.of(row.getChanId()))
                .mapToInt(id -> new ShortChannelId(id).blockHeight()).filter(at -> at > 0 && at <= height).min()
                .orElse(0);
        return PageOnChain.newBuilder().setWhat("Opened").setHeight(block)
                .setTxid(spliced.map(output -> PageChain.txid(output.txid()))
                        .orElse(row.getChannelPoint().split(":")[0]))
                .setAmount(spliced.isPresent() ? 0 : row.getCapacity()).build();
    }

    private String what(ChannelLives.Step step) {
        return switch (step.kind()) {
            case OPENING, PUSH -> "Opened by us";
            case SPLICE -> step.transferMsat() > 0 ? "Spliced in" : step.transferMsat() < 0 ? "Spliced out" : "Spliced";
            case CLOSING, ANCHOR -> close();
            case SWEEP -> step.transferMsat() == 0 ? "HTLC transaction" : "Swept";
        };
    }

    private String close() {
        return life.closing().map(closing -> switch (CloseKind.valueOf(closing.kind())) {
            case COOPERATIVE -> "Closed cooperatively" + closing.localShutdownFirst()
                    .map(ours -> ours ? ", at our request" : ", at the peer's request").orElse("");
            case LOCAL_FORCE -> "Force closed by us" + life.cause().map(": "::concat).orElse("");
            case REMOTE_FORCE -> "Force closed by the peer"
                    + life.cause().map(", as we were about to: "::concat).orElse("");
            case BREACH -> "Breach: closed by the peer with a revoked commitment";
            case FUNDING_CANCELED -> "Abandoned";
        }).orElse("Closed");
    }
}
