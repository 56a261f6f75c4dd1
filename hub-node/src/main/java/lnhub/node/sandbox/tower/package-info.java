/** A watchtower for floods and tests, which can be told to misbehave. */
package lnhub.node.sandbox.tower;
