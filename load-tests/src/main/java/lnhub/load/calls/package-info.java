/** Times what an operator does, on a hub and in turn on lnd: the calls of the API, a start, a stop and idling. */
package lnhub.load.calls;
