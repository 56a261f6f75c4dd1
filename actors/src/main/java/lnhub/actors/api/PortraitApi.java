package lnhub.actors.api;

/** What the node says of itself, while it runs. */
public interface PortraitApi {
    NodePortrait now();

    /**
     * All processes of the node say this from now on, and others hear it within minutes. Once they are started again
     * the settings count. Refuses with INVALID_ARGUMENT what cannot be announced.
     */
    void change(NodePortrait portrait);
}
