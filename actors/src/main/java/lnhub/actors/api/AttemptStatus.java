package lnhub.actors.api;

/** The state of one attempt of a payment. */
public enum AttemptStatus { IN_FLIGHT, SUCCEEDED, FAILED }
