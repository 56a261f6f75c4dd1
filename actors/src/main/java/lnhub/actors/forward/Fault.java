package lnhub.actors.forward;

/** Who could have prevented the failure of a forward. The names are labels of metrics. */
public enum Fault {
    /** It asks for what cannot be, or pays too little. */
    PAYER,
    /** We had no room, mostly too little on our side of the channel. */
    HUB,
    /** The next peer was offline. */
    PEER,
    /** A later node has failed it; only the payer can read which, and why. */
    BEYOND
}
