package lnhub.actors.api;

/** @param code of BOLT 4, "Failure Messages", -1: unreadable. @param sourceIndex hop that sent it, 0: ourselves */
public record AttemptFailure(int code, int sourceIndex) {
}
