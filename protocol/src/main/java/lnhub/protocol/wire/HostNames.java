package lnhub.protocol.wire;

import java.util.Locale;

/** Host names ignore case (RFC 4343), as do onion names and the digits of IPv6. */
public final class HostNames {
    private HostNames() {
    }

    /** The form in which hosts are compared and stored. An IPv6 address with a zone names an interface, and stays. */
    public static String canonical(String host) {
        return host.contains("%") ? host : host.toLowerCase(Locale.ROOT);
    }
}
