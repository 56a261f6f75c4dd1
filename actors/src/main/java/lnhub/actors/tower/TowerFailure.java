package lnhub.actors.tower;

/** A tower is away, slow, refuses, or answers what it should not. */
final class TowerFailure extends Exception {
    TowerFailure(String why) {
        super(why, null, false, false);
    }
}
