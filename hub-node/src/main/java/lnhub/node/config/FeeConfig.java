package lnhub.node.config;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import lnhub.routing.fees.FeeSettings;

/** The section hub.fees. @param clockFile holds the hours by which the engine's clock is ahead */
public record FeeConfig(FeeSettings settings, Optional<Path> clockFile) {
    private static final long MAX_BUDGET_SAT = 100_000_000;

    static FeeConfig read(Settings fees, String network) {
        FeeSettings.Mode mode = FeeSettings.Mode.valueOf(
                fees.oneOf("mode", Set.of("off", "suggest", "auto")).toUpperCase(Locale.ROOT));
        long floor = fees.integer("floor-millionths", 0, FeeSettings.MAX_PPM);
        long ceiling = fees.integer("ceiling-millionths", 0, FeeSettings.MAX_PPM);
        if (ceiling < floor) {
            throw fees.wrong("ceiling-millionths", "at least hub.fees.floor-millionths, which is " + floor);
        }
        Optional<Path> clockFile = NodeConfig.file(fees, "clock-file");
        if (clockFile.isPresent() && !network.equals("regtest")) {
            throw fees.wrong("clock-file", "empty except on regtest");
        }
        return new FeeConfig(new FeeSettings(mode, floor, ceiling, fees.flag("rebalance"),
                fees.integer("rebalance-budget-sat", 0, MAX_BUDGET_SAT) * 1000), clockFile);
    }

    InstantSource clock() {
        return clockFile.<InstantSource>map(file -> () -> Instant.now().plus(ahead(file)))
                .orElse(InstantSource.system());
    }

    private static Duration ahead(Path file) {
        try {
            return Files.notExists(file) ? Duration.ZERO
                    : Duration.ofHours(Integer.parseInt(Files.readString(file).strip()));
        } catch (IOException unreadable) {
            throw new UncheckedIOException("hub.fees.clock-file cannot be read: " + file, unreadable);
        } catch (NumberFormatException other) {
            throw new IllegalStateException("hub.fees.clock-file must hold a whole number of hours: " + file, other);
        }
    }
}
