package lnhub.actors.api;

/** How a channel was closed. */
public enum CloseKind { COOPERATIVE, LOCAL_FORCE, REMOTE_FORCE, BREACH, FUNDING_CANCELED }
