package lnhub.node.init;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Where one process of a new cluster listens. */
public record ProcessAddress(String host, int lightning, int grpc, int rest, int health, int cluster) {
    private static final int MOST = 9;
    private static final Pattern HOST =
            Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]{0,252}|[0-9A-Fa-f:]*:[0-9A-Fa-f:]*:[0-9A-Fa-f:]*");

    /**
     * Processes that share a machine count up from ports of their own, and leave the usual ones to a load balancer.
     *
     * @param text a number of processes on this machine, or the address of each one's machine
     * @throws IllegalArgumentException that says what is allowed
     */
    public static List<ProcessAddress> parse(String text) {
        List<String> hosts = text.strip().matches("[0-9]{1,3}")
                ? Collections.nCopies(Integer.parseInt(text.strip()), "127.0.0.1")
                : Stream.of(text.split("[,\\s]+")).filter(host -> !host.isEmpty()).toList();
        if (hosts.isEmpty() || hosts.size() > MOST) {
            throw new IllegalArgumentException("--cluster makes 1 to " + MOST + " processes, not " + hosts.size());
        }
        hosts.stream().filter(host -> !HOST.matcher(host).matches() || host.matches("[0.:]+")).findFirst()
                .ifPresent(host -> {
                    throw new IllegalArgumentException("--cluster takes the addresses at which the machines reach each"
                            + " other, without ports; got " + host);
                });
        boolean shared = Set.copyOf(hosts).size() < hosts.size();
        return IntStream.range(0, hosts.size()).mapToObj(i -> shared
                ? new ProcessAddress(hosts.get(i), 9_741 + i, 10_011 + i, 8_081 + i, 9_751 + i, 25_521 + i)
                : new ProcessAddress(hosts.get(i), 9_735, 10_009, 8_080, 9_737, 25_520)).toList();
    }
}
