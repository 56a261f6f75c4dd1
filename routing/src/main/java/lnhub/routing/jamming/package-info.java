/**
 * The rules against jamming, after the BOLTs' proposal 1280 ("Local Resource Conservation"): what earns and costs a
 * peer reputation, and which part of a channel that opens to it. Counting and storing are the actors'.
 */
package lnhub.routing.jamming;
