/**
 * In which order channels and peers are loaded after a start or a failover, and the search for channels that no
 * process hosts.
 */
package lnhub.actors.wakeup;
