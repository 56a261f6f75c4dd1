package lnhub.actors.services;

import lnhub.actors.gossip.AnnouncementFields;
import lnhub.actors.news.Feed;

/** What our node_announcement says: at first the settings, then what the operator has told any process. */
public final class OwnAnnouncement {
    /** All of an announcement must fit into one message, and who would try more? */
    private static final int MAX_ADDRESSES = 50;

    private final Feed<AnnouncementFields> feed;
    private volatile AnnouncementFields now;

    /** @throws IllegalArgumentException naming an address that cannot be announced */
    public OwnAnnouncement(AnnouncementFields first, Feed<AnnouncementFields> feed) {
        first.descriptors();
        this.now = first;
        this.feed = feed;
        feed.listen(told -> now = told);
    }

    public AnnouncementFields now() {
        return now;
    }

    /** All processes announce this from now on, and others hear it within minutes. After a restart settings count. */
    public void change(AnnouncementFields fields) {
        Refusals.read("the alias", fields.alias(), AnnouncementFields::checkedAlias);
        Refusals.check(fields.addresses().size() <= MAX_ADDRESSES, "at most " + MAX_ADDRESSES
                + " addresses are announced");
        try {
            fields.descriptors();
        } catch (IllegalArgumentException wrong) {
            throw Refusals.invalid(wrong.getMessage());
        }
        now = fields;
        feed.tell(fields);
    }
}
