package lnhub.actors.fees;

import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import lnhub.actors.api.AddInvoice;
import lnhub.actors.api.Invoice;
import lnhub.actors.api.Payment;
import lnhub.actors.api.SendPayment;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.protocol.units.Bytes32;

/** How the fee engine pays itself, with the same checks as a payment of the operator. */
public record Payer(Function<AddInvoice, CompletionStage<Invoice>> addInvoice,
        BiFunction<SendPayment, Updates<Payment>, Subscription> send,
        BiFunction<Bytes32, Updates<Payment>, Subscription> track) {
}
