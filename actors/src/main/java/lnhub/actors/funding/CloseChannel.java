package lnhub.actors.funding;

import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.transactions.OutPoint;

/**
 * @param force publishes our commitment, asking nobody
 * @param highestPerKw for which the peer may ask
 * @param noWait whether {@link CloseUpdate.Begun} is wanted as the first update
 * @param trustImport with {@code force}: also if the peer has not confirmed the state that was imported from lnd
 */
public record CloseChannel(OutPoint channelPoint, boolean force, OptionalInt feeratePerKw,
        Optional<String> deliveryAddress, OptionalInt highestPerKw, boolean noWait, boolean trustImport) {
}
