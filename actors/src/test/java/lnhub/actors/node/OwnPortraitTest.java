package lnhub.actors.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import lnhub.actors.api.NodePortrait;
import lnhub.actors.api.Refused;
import lnhub.actors.news.Feed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OwnPortraitTest {
    private static final NodePortrait FIRST = new NodePortrait("hub", 0x010203, List.of("192.0.2.1:9735"));

    private final ActorTestKit kit = ActorTestKit.create("portrait", ConfigFactory.parseString(
            "akka.actor.provider = local").withFallback(ConfigFactory.load()));
    private final Feed<NodePortrait> feed = Feed.local(kit.system(), "portraits", NodePortrait.class);

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void whatOneProcessIsToldAllSay() {
        OwnPortrait one = new OwnPortrait(FIRST, feed);
        OwnPortrait other = new OwnPortrait(FIRST, feed);
        NodePortrait changed = new NodePortrait("new", 5, List.of("[2001:db8::1]:9735", "name.example:1"));
        one.change(changed);
        assertThat(one.now()).isEqualTo(changed);
        kit.createTestProbe().awaitAssert(() -> assertThat(other.now()).isEqualTo(changed));
        assertThat(changed.descriptors().isEmpty()).isFalse();
    }

    @Test
    void whatCannotBeAnnouncedIsRefused() {
        OwnPortrait portrait = new OwnPortrait(FIRST, feed);
        for (NodePortrait wrong : List.of(new NodePortrait("", 1, List.of()), new NodePortrait("ü".repeat(17), 1,
                List.of()), new NodePortrait("hub", 1, List.of("300.1.1.1:9735")),
                new NodePortrait("h\0b", 1, List.of()))) {
            assertThatThrownBy(() -> portrait.change(wrong)).isInstanceOf(Refused.class);
        }
        assertThat(portrait.now()).isEqualTo(FIRST);
        assertThatThrownBy(() -> new OwnPortrait(new NodePortrait("hub", 1, List.of("here")), feed))
                .hasMessageContaining("\"here\" is not like 192.0.2.1:9735");
    }
}
