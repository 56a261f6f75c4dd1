package lnhub.protocol.transactions;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.params.provider.FieldSource;

/** Runs a parameterized test once for each {@link CommitmentFormat}. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@FieldSource("lnhub.protocol.transactions.CommitmentFormat#ALL")
public @interface EachFormat {
}
