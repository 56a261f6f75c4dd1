package lnhub.node.transport;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The resolver of this module's tests, installed by META-INF/services. It records every name that the JVM looks up,
 * and answers itself that those under .onion and .test do not exist, so that they never leave the process.
 */
public final class ResolvedNames extends InetAddressResolverProvider {
    private static final Set<String> NAMES = ConcurrentHashMap.newKeySet();

    /** Whether any name that contains this text, in whatever case, was looked up. */
    public static boolean contain(String text) {
        return NAMES.stream().anyMatch(name -> name.contains(text.toLowerCase(Locale.ROOT)));
    }

    @Override
    public InetAddressResolver get(Configuration configuration) {
        return new InetAddressResolver() {
            @Override
            public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
                String name = host.toLowerCase(Locale.ROOT);
                NAMES.add(name);
                if (name.matches(".*\\.(onion|test)\\.*")) {
                    throw new UnknownHostException(host);
                }
                return configuration.builtinResolver().lookupByName(host, policy);
            }

            @Override
            public String lookupByAddress(byte[] address) throws UnknownHostException {
                return configuration.builtinResolver().lookupByAddress(address);
            }
        };
    }

    @Override
    public String name() {
        return "recording";
    }
}
