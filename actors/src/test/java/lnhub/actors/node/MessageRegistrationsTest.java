package lnhub.actors.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.actors.acceptor.AcceptorMessage;
import lnhub.actors.directory.DirectoryMessage;
import lnhub.actors.gossip.MemberMessage;
import lnhub.actors.invoice.InvoiceCommand;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.news.ChannelNews;
import lnhub.actors.news.FeedMessage;
import lnhub.actors.news.HtlcNews;
import lnhub.actors.payment.PaymentCommand;
import lnhub.persistence.kryo.KryoRegistry;
import org.junit.jupiter.api.Test;

/** A message that can cross from one process to another and is not registered would be lost there, at run time. */
class MessageRegistrationsTest {
    /** What an actor tells itself, or is told by what lives in its process: its timers, its shard, its socket. */
    private static final Set<String> STAYS = Set.of("ChannelCommand$Published", "ChannelCommand$CaughtUp",
            "ChannelCommand$Next", "ChannelCommand$Vanish", "PeerCommand$Dialled", "PeerCommand$OpenWithScript",
            "PeerCommand$Judged", "PeerCommand$OpenNext", "PeerCommand$Reconnect", "PeerCommand$Next",
            "PeerCommand$Unknown", "PeerCommand$LookAfter", "PeerCommand$Relocate", "PeerCommand$OpenSigned",
            "ConnectionCommand$Received", "ConnectionCommand$ReportUnsent", "ConnectionCommand$Closed",
            "ConnectionCommand$AnswerAgain", "ConnectionCommand$Heartbeat", "ConnectionCommand$Introduce",
            "ConnectionCommand$ThrottleOver",
            "ConnectionCommand$Gone", "ConnectionCommand$TakeStock",
            "InvoiceCommand$Next", "InvoiceCommand$Look", "PaymentCommand$Next", "PaymentCommand$AskAgain",
            "PaymentCommand$RouteFound", "PaymentCommand$WatcherGone", "PaymentCommand$Listed",
            "DirectoryMessage$Tell", "DirectoryMessage$Check", "DirectoryMessage$Members",
            "DirectoryMessage$Loaded", "FeedMessage$Happened", "FeedMessage$Listening", "FeedMessage$Repeat",
            "FeedMessage$Members",
            "OwnerMessage$Open", "OwnerMessage$Opened", "OwnerMessage$OpenFailed", "OwnerMessage$Answered",
            "OwnerMessage$TakenOver", "OwnerMessage$End", "OwnerMessage$Closed", "AskerMessage$Request",
            "AskerMessage$Overdue", "AskerMessage$Seek", "AskerMessage$OwnerGone", "AskerMessage$Close",
            "AcceptorMessage$Answered", "AcceptorMessage$TooLate", "AcceptorMessage$Left");

    @Test
    void everyMessageOfAnEntityIsRegisteredOrStaysInItsProcess() {
        Set<String> registered = NodeRegistry.create().entries().stream().map(KryoRegistry.Entry::type)
                .map(MessageRegistrationsTest::name).collect(Collectors.toSet());
        Set<String> messages = Stream.concat(Stream.of(ChannelCommand.class, PeerCommand.class,
                        ConnectionCommand.class, MemberMessage.class, InvoiceCommand.class, PaymentCommand.class,
                        DirectoryMessage.class, FeedMessage.class, ChannelNews.class, HtlcNews.class,
                        AcceptorMessage.class), wallet())
                .flatMap(MessageRegistrationsTest::leaves).map(MessageRegistrationsTest::name)
                .collect(Collectors.toSet());
        assertThat(messages).containsAll(STAYS).allMatch(name -> registered.contains(name) != STAYS.contains(name));
    }

    /** What belongs to one package there has no name here. */
    private static Stream<Class<?>> wallet() {
        return NodeRegistry.create().entries().stream().<Class<?>>map(KryoRegistry.Entry::type)
                .filter(type -> type.getPackageName().endsWith(".wallet"))
                .flatMap(type -> Stream.of(type.getInterfaces())).filter(Class::isSealed).distinct();
    }

    private static String name(Class<?> type) {
        return type.getName().substring(type.getPackageName().length() + 1);
    }

    private static Stream<Class<?>> leaves(Class<?> type) {
        return type.isSealed() ? Stream.of(type.getPermittedSubclasses()).flatMap(MessageRegistrationsTest::leaves)
                : Stream.of(type);
    }
}
