package lnhub.ops.page;

/**
 * Something that is not as it always is.
 *
 * @param needed whether somebody has to do something; else the node does
 * @param what   is the matter, in a sentence
 * @param todo   what to do, or what the node does
 * @param headline for the page's first line; empty if it does not belong there
 */
public record Finding(boolean needed, String what, String todo, String headline) {
    public Finding(boolean needed, String what, String todo) {
        this(needed, what, todo, "");
    }

    public Finding headed(String text) {
        return new Finding(needed, what, todo, text);
    }

    Finding headed() {
        return headed(what);
    }
}
