package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import lnhub.node.config.NodeConfig;
import lnhub.ops.command.NodeClient;
import lnhub.ops.command.PageLink;
import lnhub.persistence.tables.BookSums;
import lnhub.persistence.tables.ForwardingHistory;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The status page in Chromium, while things happen to a real hub. Screenshots are left in target/page. */
@Tag("proof")
@Timeout(600)
class PageIT {
    private static final String SETTINGS = "channel { to-self-delay = 24, buried-depth = 3 }\n";
    private static final long CAPACITY_SAT = 2_000_000;
    private static final Bytes32 PREIMAGE = OnChainNetwork.PREIMAGE;
    private static final Bytes32 HASH = OnChainNetwork.HASH;
    private static final String TOO_WIDE = """
            [...document.querySelectorAll('html, dialog, .scroll, dd, td.number, .line')]
                .filter(each => each.scrollWidth > each.clientWidth + 1).map(each => each.innerText).join()""";

    @TempDir
    private Path folder;
    private Chromium page;
    private TestNetwork network;
    private Cli hub;
    private Cli alice;
    private Cli bob;
    private OutPoint toAlice;
    private OutPoint toBob;

    @BeforeEach
    void start() throws Exception {
        page = new Chromium(folder.resolve("browser"));
        network = new TestNetwork(folder);
        hub = node("hub");
        alice = node("alice");
        bob = node("bob");
        network.fund(List.of(hub.node(), alice.node(), bob.node()), 6);
        for (Cli peer : List.of(alice, bob)) {
            network.connect(peer.node(), hub.node().nodeId(), hub.node().lightningAddress());
            network.awaitConnected(hub.node(), peer.node().nodeId());
        }
        toAlice = open(alice.node().nodeId());
        toBob = open(bob.node().nodeId());
        network.mine(TestNetwork.DEPTH);
        network.awaitUsable(hub.node(), 2);
        try (NodeClient client = hub.node().client()) {
            page.open(PageLink.onLoopback(client, NodeFile.text(hub.node().restAddress())));
        }
        page.await("#channels", "alice", "bob");
        page.await("#verdict", "All is well.");
    }

    @AfterEach
    void stop() {
        try (TestNetwork _ = network; Chromium _ = page) {
            page = null;
        }
    }

    private Cli node(String alias) {
        return new Cli(network.start(network.configure(alias, SETTINGS)));
    }

    private OutPoint open(PublicKey peer) {
        return network.open(hub.node(), peer, CAPACITY_SAT, CAPACITY_SAT * 500);
    }

    private ShortChannelId id(OutPoint funding) {
        return network.place(funding);
    }

    private void forceClose(Cli node, OutPoint funding) {
        ImportedHub.succeed(node.run("closechannel --force --chan_point " + Balances.name(funding)));
        Await.until("the commitment", () -> !network.isUnspent(funding));
    }

    private void panel(ShortChannelId id) {
        page.run("location.hash = 'channel/" + id.value() + "'");
    }

    private void search(String text) {
        page.run("find = document.getElementById('find'); find.value = '" + text
                + "'; find.dispatchEvent(new Event('input', {bubbles: true}))");
    }

    private void mineUntilClosed(int channels) {
        Await.until("the close to end", () -> {
            network.mine(1);
            return hub.ask("closedchannels").path("channels").size() == channels;
        });
    }

    /** The hub pays a peer that holds the HTLC. @return their channel */
    private OutPoint holdAt(TestPeer peer) {
        network.awaitConnected(hub.node(), peer.connect(hub.node()).nodeId());
        OutPoint funding = open(peer.nodeId());
        network.mine(TestNetwork.DEPTH);
        peer.fundingDeep(id(funding));
        Await.until("the channel", () -> TestNetwork.usableChannels(hub.node()) == 3 && peer.channel().isUsable());
        peer.channel().hold();
        TestPayments.pay(hub.node(), peer.invoice(HASH, 200_000_000, 20, List.of()), 600_000);
        Await.until("the HTLC", () -> peer.channel().holds(HASH));
        return funding;
    }

    private Bytes revokedCommitment(TestPeer peer) {
        Bytes old = peer.channel().signedCommitment();
        peer.channel().settle(HASH, new Settlement.Fulfilled(PREIMAGE));
        Await.until("the revocation", () -> hub.ask("listchannels").findValues("total_satoshis_sent").stream()
                .anyMatch(sent -> sent.asLong() == 200_000));
        return old;
    }

    private void requireFits(String name) throws IOException {
        for (int width : List.of(390, 1_280)) {
            page.width(width);
            page.screenshot(Files.createDirectories(Path.of("target/page")).resolve(name + "-" + width + ".png"),
                    page.run("document.querySelector('dialog').open").equals("false"));
            assertThat(page.run(TOO_WIDE)).as("what does not fit at %d px", width).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, The hub has force closed, Force closed by us: the operator asked for it",
        "false, The peer has force closed, Force closed by the peer"})
    void aForceCloseIsNamedAndStaysInTheChannelsHistory(boolean ours, String finding, String history) {
        forceClose(ours ? hub : bob, toBob);
        network.mine(1);

        page.await("header", "1 channel is force closing.", finding + " channel " + id(toBob) + " with bob",
                "Nothing is to be done");
        page.await("#chain", "bob, " + id(toBob));
        page.await("#channels", "force closing");
        mineUntilClosed(1);
        page.await("#verdict", "All is well.");
        panel(id(toBob));
        // The books have a transaction's fee a moment after its block.
        Pattern steps = Pattern.compile("Opened by us 2,000,000 sat block \\d+, fee [\\d,]+ sat, "
                + toBob.txid().reversed() + ".*Swept [\\d,]+ sat block \\d+, fee \\d");
        Await.holds("the fees", Await.LIMIT, () -> steps.matcher(page.text("#story")).find());
        assertThat(page.await("#story", "closed", history, "Swept")).containsPattern(steps);
    }

    @Test
    void anExpiredHtlcIsNamedAsTheCause() throws Exception {
        try (TestPeer silent = new TestPeer(8, network::height)) {
            OutPoint funding = holdAt(silent);
            Await.until("the hub to close", () -> {
                network.mine(1);
                return !network.isUnspent(funding);
            });

            page.await("header", "The hub has force closed channel " + id(funding), "HTLC");
        }
    }

    @Test
    void eachAmountOfAForceCloseHasItsOwnState() throws Exception {
        try (TestPeer peer = new TestPeer(8, network::height)) {
            holdAt(peer);
            network.publish(peer.channel().signedCommitment());
            network.mine(1);

            assertThat(page.await("#chain", "timelocked 200,000 sat", "in an unconfirmed sweep"))
                    .containsPattern("in an unconfirmed sweep 79\\d,\\d{3} sat");
        }
    }

    @Test
    void aBreachComesFirstBesideASpliceAndTwoCloses() throws Exception {
        try (TestPeer cheat = new TestPeer(8, network::height)) {
            OutPoint breached = holdAt(cheat);
            Bytes revoked = revokedCommitment(cheat);
            OutPoint closed = open(bob.node().nodeId());
            page.await("#channels", "opening");
            network.mine(TestNetwork.DEPTH);
            network.awaitUsable(hub.node(), 4);
            forceClose(hub, toBob);
            network.publish(revoked);
            network.mine(1);
            ImportedHub.succeed(hub.run("closechannel --chan_point " + Balances.name(closed)));
            ImportedHub.succeed(hub.run("splice in --amt 500000 --chan_point " + Balances.name(toAlice)));

            assertThat(page.await("#verdict", "2 channels are force closing.")).startsWith("A peer has breached");
            page.await("#findings li", "Breach: the peer has closed channel " + id(breached));
            page.await("#chain", "Splicing to this capacity: unconfirmed 2,500,000 sat alice, " + id(toAlice),
                    "Closing: waiting for a confirmation");
            page.await("#channels", "splicing");
            requireFits("overview");
            panel(id(toBob));
            page.await("#story", "Force closed by us", "timelocked");
            requireFits("panel");
            mineUntilClosed(3);
            page.await("header", "A peer has breached a channel.", "The hub has swept 1,99");
        }
    }

    @Test
    void anOpenPanelFollowsASpliceAndFormerIdsStillLeadToIt() {
        ShortChannelId former = id(toBob);
        panel(former);
        page.await("#story", "Capacity 2,000,000 sat");
        ImportedHub.succeed(hub.run("splice in --amt 500000 --chan_point " + Balances.name(toBob)));
        Await.until("the splice", () -> !network.isUnspent(toBob));
        network.mine(TestNetwork.DEPTH);

        page.await("#story", "Capacity 2,500,000 sat", "Former ids " + former, "Spliced in");
        network.mine(TestNetwork.DEPTH);
        String point = hub.ask("listchannels --peer " + bob.node().nodeId()).at("/channels/0/channel_point").asText();
        ImportedHub.succeed(hub.run("closechannel --chan_point " + point));
        mineUntilClosed(1);
        page.await("#story", "Closed cooperatively, at our request", "Spliced in");
        page.run("document.querySelector('dialog').close()");
        for (String wanted : List.of(former.toString(), "bob")) {
            search("nothing");
            page.await("#others", "No channel matches.");
            search(wanted);
            page.await("#channels", "bob closed");
        }
    }

    @Test
    void whenTheHubStopsThePanelAndTheTitleSayThatAllIsOld() {
        page.width(390);
        panel(id(toBob));
        page.await("#story", "Capacity");
        network.stop(hub.node());

        page.await("#story", "has not answered", "these figures are old", "Capacity");
        assertThat(page.run("document.title")).startsWith("No answer");
        assertThat(page.run("getComputedStyle(told.firstChild).opacity")).isEqualTo("0.45");
    }

    @Test
    void theBalanceIsThatOfActiveChannels() {
        network.stop(bob.node());

        page.await("#figures", "sat in 1 active channel", "1,000,000 sat more in 1 offline");
        assertThat(page.text("#remote")).isEqualTo("1,000,000");
        assertThat(page.text("#local").replace(",", "")).isEqualTo(
                hub.ask("listchannels --active_only").at("/channels/0/local_balance").asText());
    }

    @Test
    void aPaymentToTheHubThatFailsIsNoForward() {
        String pay = "sendpayment --amt 1000 --final_cltv_delta 80 --payment_hash %s --pay_addr " + HASH + " --dest %s";
        Await.until("alice to have a route", () -> alice.run("queryroutes --amt 1000 --dest " + bob.node().nodeId())
                .status() == 0);
        assertThat(alice.run(pay.formatted(PREIMAGE, hub.node().nodeId())).toString()).contains("INCORRECT_PAYMENT");
        assertThat(alice.run(pay.formatted(HASH, bob.node().nodeId())).toString()).contains("INCORRECT_PAYMENT");

        assertThat(page.await("#refusals", "Failed by a later node 1")).doesNotContain("invoice");
        Await.until("the chart", () -> page.run("document.querySelector('#live svg').ariaLabel")
                .equals("0 settled and 1 failed in two minutes"));
    }

    @Test
    void daysEndAtMidnightInUtcWhereverTheBrowserIs() throws Exception {
        LocalDate day = LocalDate.now(ZoneOffset.UTC).minusDays(3);
        long midnightMs = BookSums.midnightMs(day);
        List<Bytes32> refs = Balances.live(hub.node()).stream().map(live -> live.funded().params().ref().value())
                .toList();
        List<Long> times = List.of(midnightMs - 1, midnightMs, midnightMs + BookSums.DAY_MS - 1,
                midnightMs + BookSums.DAY_MS);
        Config settings = NodeConfig.read(network.folder("hub").resolve("node.conf"));
        try (HikariDataSource tables = DatabaseStartup.open(
                DatabaseStartup.settings(NodeConfig.of(settings), settings), 1, Await.LIMIT)) {
            new ForwardingHistory(tables).insert(IntStream.range(0, times.size()).mapToObj(i -> new ForwardingHistory
                    .Forward(refs.getFirst(), i, refs.getLast(), 1_010_500, 1_000_000, times.get(i))).toList());
        }
        page.timezone("Pacific/Auckland");

        page.await("#profits", "Fees earned 42");
        DateTimeFormatter date = DateTimeFormatter.ofPattern("d MMMM", Locale.UK);
        assertThat(page.run("document.querySelector('#days svg').ariaLabel")).isEqualTo(
                "%s: 11 sat by 1 forward; %s: 21 sat by 2 forwards; %s: 11 sat by 1 forward",
                date.format(day.minusDays(1)), date.format(day), date.format(day.plusDays(1)));
        assertThat(page.text("#days")).contains("fees earned", "21 sat");
    }
}
