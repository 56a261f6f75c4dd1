package lnhub.actors.api;

public enum PaymentFailure {
    NONE, TIMEOUT, NO_ROUTE, ERROR, INCORRECT_PAYMENT_DETAILS, INSUFFICIENT_BALANCE, CANCELED
}
