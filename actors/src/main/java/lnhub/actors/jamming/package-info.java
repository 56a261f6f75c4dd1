/** The upkeep of reputations: charging for held forwards, and storing. The rules are in {@code routing.jamming}. */
package lnhub.actors.jamming;
