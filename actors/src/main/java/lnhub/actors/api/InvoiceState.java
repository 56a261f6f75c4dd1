package lnhub.actors.api;

public enum InvoiceState { OPEN, ACCEPTED, SETTLED, CANCELED }
