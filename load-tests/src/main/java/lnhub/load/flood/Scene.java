package lnhub.load.flood;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The loads for which the manual has figures. Each is a few settings of {@code flood.conf}. */
public enum Scene {
    /** Few channels, so that many HTLCs share each commitment. */
    BUSY("warm-up=25000", "payments=20000"),
    /** Many channels, so that hardly any do. */
    WIDE("warm-up=10000", "senders=100", "receivers=100", "spread=2"),
    /** One payment at a time, in a young JVM. */
    CALM("warm-up=200", "payments=300", "rate=5", "spread=2", "gather-ms=0"),
    /** New peers send payments that are held behind the honest peers, and so fill the channels to those. */
    JAM_IN("jammers=64", "held-seconds=3600", "payments=300", "rate=3"),
    /** Honest peers pass on payments that new peers hold, which fills the channels from the honest ones. */
    JAM_OUT("holders=8", "held-seconds=3600", "payments=300", "rate=3");

    private final List<String> settings;

    Scene(String... settings) {
        this.settings = List.of(settings);
    }

    /** As KEY=VALUE. */
    public List<String> settings() {
        return Stream.concat(Stream.of("hub.journal=postgres"), settings.stream()).toList();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
