package lnhub.load.drill;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import lnhub.load.flood.Flood;
import lnhub.load.flood.FloodedHub;
import lnhub.load.peer.Closures;
import lnhub.load.peer.JournalRows;
import lnhub.load.peer.Journaled;
import lnhub.load.peer.SyntheticChannel;
import lnhub.load.report.DrillReport;
import lnhub.ops.command.BookText;
import lnhub.ops.hubrpc.ChannelBalanceMsat;
import lnhub.ops.hubrpc.CheckBooksRequest;

/** Asks what is left when all payments are over: the hub, its journal, its peers and the chain. */
final class Reckoning {
    private final FloodedHub hub;
    private final Flood flood;
    private final JournalRows journal;
    private final UnaryOperator<byte[]> readable;
    private final int height;
    /** The last answer counts: one more question might get none. */
    private Accounts accounts;

    /** Before anything happens. @param readable see {@link JournalRows#channels(UnaryOperator)} */
    Reckoning(FloodedHub hub, Flood flood, UnaryOperator<byte[]> readable) throws InterruptedException {
        this.readable = readable;
        this.hub = hub;
        this.flood = flood;
        this.journal = new JournalRows(hub.hub().cluster().orElseThrow().database());
        this.height = hub.hub().coins().height();
    }

    DrillReport report(DrillSettings settings, List<DrillReport.Act> acts, Stage stage)
            throws IOException, InterruptedException {
        stage.until("the channels to come to rest", () -> {
            accounts = ask();
            return hub.conservation().isAtRest() && accounts.faults().isEmpty();
        });
        AtomicReference<List<String>> books = new AtomicReference<>(List.of());
        stage.until("the hub to check its books", () -> checkBooks(books::set));
        List<String> wrong = new ArrayList<>(stage.wrong());
        books.get().forEach(difference -> wrong.add("hub books check, " + difference));
        wrong.addAll(hub.crowd().faults());
        stage.signer().ifPresent(signer -> wrong.addAll(signer.faults()));
        DrillReport report = accounts.report(settings, acts, flood,
                Closures.since(height, hub.hub().coins(), hub.crowd().peers()), wrong);
        return stage.signer().map(signer -> report.with(signer.report())).orElse(report);
    }

    /** @return false while a process of the hub does not answer */
    private boolean checkBooks(Consumer<List<String>> differences) {
        try {
            differences.accept(BookText.differences(hub.hub().client().books()
                    .checkBooks(CheckBooksRequest.getDefaultInstance())));
            return true;
        } catch (StatusRuntimeException notNow) {
            return false;
        }
    }

    private Accounts ask() throws IOException {
        List<SyntheticChannel> channels = hub.crowd().peers().stream().flatMap(peer -> peer.channels().stream())
                .toList();
        try {
            return new Accounts(channels, hub.conservation(), said(),
                    Journaled.of(journal.channels(readable), channels));
        } catch (SQLException refused) {
            throw new IOException("the hub's journal cannot be read", refused);
        }
    }

    /** None while a process of the hub does not answer. */
    private Map<String, ChannelBalanceMsat> said() {
        try {
            return hub.hub().channels();
        } catch (StatusRuntimeException | NoSuchElementException notNow) {
            return Map.of();
        }
    }
}
