/** What the calls of every subject share with their clients in ops: refusals, and streams of updates. */
package lnhub.actors.api;
