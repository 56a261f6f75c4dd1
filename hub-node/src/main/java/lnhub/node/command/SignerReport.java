package lnhub.node.command;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import lnhub.node.signer.wire.OperatorReply;
import lnhub.protocol.signer.SignerStatus;

/** A signer's status, for a person or a script. */
record SignerReport(OperatorReply reply) {

    private String state() {
        return reply.whyNotServing().isEmpty() ? "active" : reply.status().isPresent() ? "paused" : "standby";
    }

    String text() {
        List<String> lines = new ArrayList<>();
        lines.add(line("State", state() + reply.whyNotServing().map(why -> ": " + why).orElse("")));
        reply.status().ifPresent(status -> {
            SignerStatus.Accounts accounts = status.accounts();
            status.stopped().ifPresent(why -> lines.add(line("STOPPED", why + "; see \"hub signer resume\"")));
            lines.add(line("Buried height", accounts.height()));
            lines.add(line("Channels", accounts.channels()));
            lines.add(line("Daily budget", text(accounts.budget())));
            lines.add(line("Fee budget", text(accounts.feeBudget())));
            lines.add(line("In flight", text(accounts.inFlight())));
            lines.add(line("Refusals", status.refusals().isEmpty() ? "none" : new TreeMap<>(status.refusals())
                    .entrySet().stream().map(each -> each.getValue() + " by " + each.getKey())
                    .collect(Collectors.joining(", "))));
            status.lastRefusal().ifPresent(last -> lines.add(line("Last refusal", time(last) + " ("
                    + last.refused().rule().label() + ") " + last.refused().reason())));
        });
        return String.join(System.lineSeparator(), lines);
    }

    private static String line(String name, Object value) {
        return String.format(Locale.ROOT, "%-14s %s", name, value);
    }

    private static String text(SignerStatus.Usage usage) {
        return String.format(Locale.ROOT, "%,d of %,d sat", usage.usedSat(), usage.limitSat());
    }

    private static String time(SignerStatus.Refusal refusal) {
        return Instant.ofEpochMilli(refusal.atMs()).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    String json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("state", state());
        reply.whyNotServing().ifPresent(why -> json.put("reason", why));
        reply.status().ifPresent(status -> {
            SignerStatus.Accounts accounts = status.accounts();
            json.put("height", accounts.height()).put("channels", accounts.channels())
                    .put("stopped", status.stopped().isPresent());
            status.stopped().ifPresent(why -> json.put("stop_reason", why));
            put(json.putObject("budget"), accounts.budget());
            put(json.putObject("fee_budget"), accounts.feeBudget());
            put(json.putObject("in_flight"), accounts.inFlight());
            ObjectNode refusals = json.putObject("refusals");
            new TreeMap<>(status.refusals()).forEach(refusals::put);
            status.lastRefusal().ifPresent(last -> json.putObject("last_refusal").put("time", time(last))
                    .put("rule", last.refused().rule().label()).put("reason", last.refused().reason()));
        });
        return json.toPrettyString();
    }

    private static void put(ObjectNode json, SignerStatus.Usage usage) {
        json.put("used_sat", usage.usedSat()).put("limit_sat", usage.limitSat());
    }
}
