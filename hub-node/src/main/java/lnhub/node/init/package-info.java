/** What "hub init" writes: data folders with their settings and certificates. Nothing here starts a node. */
package lnhub.node.init;
