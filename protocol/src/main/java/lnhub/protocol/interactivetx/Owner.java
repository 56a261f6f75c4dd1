package lnhub.protocol.interactivetx;

/** Who has added an input or an output, and so pays its fee. The initiator pays for what is shared. */
public enum Owner {
    LOCAL, REMOTE, SHARED
}
