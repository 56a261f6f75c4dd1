package lnhub.actors.onionmessage;

import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.wire.OnionMessage;

/** An onion message for whichever process has the connection to this peer. */
public record AddressedMessage(PublicKey peer, OnionMessage message) {
}
