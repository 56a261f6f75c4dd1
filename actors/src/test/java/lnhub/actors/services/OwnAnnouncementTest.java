package lnhub.actors.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import lnhub.actors.api.Refused;
import lnhub.actors.gossip.AnnouncementFields;
import lnhub.actors.news.Feed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OwnAnnouncementTest {
    private static final AnnouncementFields FIRST = new AnnouncementFields("hub", 0x010203, List.of("192.0.2.1:9735"));

    private final ActorTestKit kit = ActorTestKit.create("portrait", ConfigFactory.parseString(
            "akka.actor.provider = local").withFallback(ConfigFactory.load()));
    private final Feed<AnnouncementFields> feed = Feed.local(kit.system(), "portraits", AnnouncementFields.class);

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void whatOneProcessIsToldAllSay() {
        OwnAnnouncement one = new OwnAnnouncement(FIRST, feed);
        OwnAnnouncement other = new OwnAnnouncement(FIRST, feed);
        AnnouncementFields changed = new AnnouncementFields("new", 5, List.of("[2001:db8::1]:9735", "name.example:1"));
        one.change(changed);
        assertThat(one.now()).isEqualTo(changed);
        kit.createTestProbe().awaitAssert(() -> assertThat(other.now()).isEqualTo(changed));
        assertThat(changed.descriptors().isEmpty()).isFalse();
    }

    @Test
    void whatCannotBeAnnouncedIsRefused() {
        OwnAnnouncement announcement = new OwnAnnouncement(FIRST, feed);
        for (AnnouncementFields wrong : List.of(new AnnouncementFields("", 1, List.of()),
                new AnnouncementFields("ü".repeat(17), 1,
                List.of()), new AnnouncementFields("hub", 1, List.of("300.1.1.1:9735")),
                new AnnouncementFields("h\0b", 1, List.of()))) {
            assertThatThrownBy(() -> announcement.change(wrong)).isInstanceOf(Refused.class);
        }
        assertThat(announcement.now()).isEqualTo(FIRST);
        assertThatThrownBy(() -> new OwnAnnouncement(new AnnouncementFields("hub", 1, List.of("here")), feed))
                .hasMessageContaining("\"here\" is not like 192.0.2.1:9735");
    }
}
