package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import lnhub.ops.command.BookText;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.BooksEntry;
import lnhub.ops.hubrpc.BooksReportRequest;
import lnhub.ops.hubrpc.CheckBooksRequest;
import lnhub.ops.hubrpc.CheckBooksResponse;
import lnhub.ops.hubrpc.ExportBooksRequest;
import lnhub.ops.hubrpc.ExportBooksResponse;

/** A node's books, as its API gives them. */
final class Books {
    private Books() {
    }

    static void requireBalanced(HubNode... nodes) {
        for (HubNode node : nodes) {
            try (NodeClient client = node.client()) {
                requireBalanced(client);
            }
        }
    }

    /** The exported entries alone must give the balances too. */
    static void requireBalanced(NodeClient node) {
        CheckBooksResponse check = Await.value("the books", () -> check(node));
        List<BooksEntry> entries = entries(node);
        assertThat(BookText.differences(check)).as("with the entries%n%s", text(entries)).isEmpty();
        Map<String, Long> changes = new HashMap<>();
        for (BooksEntry entry : entries) {
            changes.merge(entry.getToAccount(), entry.getAmountMsat(), Long::sum);
            changes.merge(entry.getFromAccount(), -entry.getAmountMsat(), Long::sum);
        }
        assertThat(node.books().booksReport(BooksReportRequest.getDefaultInstance()).getLinesList()).isNotEmpty()
                .allSatisfy(line -> assertThat(changes.getOrDefault(line.getAccount().getName(), 0L))
                        .as(line.getAccount().getName()).isEqualTo(line.getTotals().getBalanceChangeMsat()));
    }

    /** Empty while channels are loading. */
    private static Optional<CheckBooksResponse> check(NodeClient node) {
        try {
            return Optional.of(node.books().checkBooks(CheckBooksRequest.getDefaultInstance()));
        } catch (StatusRuntimeException refused) {
            assertThat(refused.getStatus().getCode()).as(refused.getMessage()).isEqualTo(Status.Code.UNAVAILABLE);
            return Optional.empty();
        }
    }

    static List<BooksEntry> entries(NodeClient node) {
        List<BooksEntry> entries = new ArrayList<>();
        long page = 0;
        do {
            ExportBooksResponse next = node.books().exportBooks(ExportBooksRequest.newBuilder().setPage(page).build());
            entries.addAll(next.getEntriesList());
            page = next.getNextPage();
        } while (page != 0);
        return entries;
    }

    /** The sum of each kind of entry. */
    static Map<String, Long> kinds(NodeClient node) {
        return entries(node).stream().collect(Collectors.groupingBy(BooksEntry::getKind, TreeMap::new,
                Collectors.summingLong(BooksEntry::getAmountMsat)));
    }

    static Map<String, Long> kinds(HubNode node) {
        try (NodeClient client = node.client()) {
            return kinds(client);
        }
    }

    private static String text(List<BooksEntry> entries) {
        return entries.stream().map(entry -> String.join(" ", entry.getKind(), entry.getFromAccount(),
                entry.getToAccount(), Long.toString(entry.getAmountMsat()))).collect(Collectors.joining("\n"));
    }
}
