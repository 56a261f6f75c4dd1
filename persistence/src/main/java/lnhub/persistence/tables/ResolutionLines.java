package lnhub.persistence.tables;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import lnhub.protocol.channel.enforcement.Resolution;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/**
 * The column {@code channel_closing.resolutions}: a line {@code TYPE OUTCOME TXID INDEX SAT SPENDER} for each. Txids
 * are written as block explorers show them, and the spender of an unspent output is a dash.
 */
final class ResolutionLines {
    private static final String UNSPENT = "-";

    private ResolutionLines() {
    }

    static String write(List<Resolution> resolutions) {
        return resolutions.stream().map(each -> String.join(" ", each.type().name(), each.outcome().name(),
                each.outPoint().txid().reversed().toHex(), Integer.toString(each.outPoint().index()),
                Long.toString(each.amountSat()), each.spentBy().map(txid -> txid.reversed().toHex()).orElse(UNSPENT)))
                .collect(Collectors.joining("\n"));
    }

    /** @param column null in a row that an earlier release has written */
    static List<Resolution> read(String column) {
        return column == null ? List.of() : column.lines().map(line -> resolution(line.split(" "))).toList();
    }

    private static Resolution resolution(String[] words) {
        return new Resolution(Resolution.Type.valueOf(words[0]), Resolution.Outcome.valueOf(words[1]),
                new OutPoint(txid(words[2]), Integer.parseInt(words[3])), Long.parseLong(words[4]),
                words[5].equals(UNSPENT) ? Optional.empty() : Optional.of(txid(words[5])));
    }

    private static Bytes32 txid(String hex) {
        return Bytes32.fromHex(hex).reversed();
    }
}
