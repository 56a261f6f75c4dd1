package lnhub.actors.forward;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Whether the node fails every new forward, as with lnd's rejecthtlc. Its own payments and invoices go on. */
public final class RejectHtlc {
    private static final Logger LOG = LoggerFactory.getLogger(RejectHtlc.class);

    private volatile boolean bySetting;
    private volatile boolean byCommand;

    public boolean isOn() {
        return bySetting || byCommand;
    }

    public boolean isOnBySetting() {
        return bySetting;
    }

    /** Before any channel wakes up. */
    public void configure(boolean on) {
        bySetting = on;
    }

    /** What the database has, for all processes. */
    public void setStored(boolean on) {
        if (on != byCommand) {
            LOG.info("rejecthtlc is {}", on ? "on: nothing is forwarded until hub rejecthtlc off" : "off");
        }
        byCommand = on;
    }
}
