package lnhub.actors.directory;

/** How a channel was closed. The names are stored. */
public enum CloseKind { COOPERATIVE, LOCAL_FORCE, REMOTE_FORCE, BREACH, FUNDING_CANCELED }
