package lnhub.actors.api;

public enum PaymentStatus { INITIATED, IN_FLIGHT, SUCCEEDED, FAILED }
