package lnhub.protocol.signer.rules;

import java.util.Optional;

/** The two daily budgets. @param stopped why the signer signs only what brings funds home */
public record Budgets(Budget spending, Budget fees, Optional<String> stopped) implements Row {
    static final Budgets UNUSED = new Budgets(Budget.UNUSED, Budget.UNUSED, Optional.empty());

    @Override
    public Object key() {
        return Budgets.class;
    }
}
