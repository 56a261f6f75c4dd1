/**
 * What the RPCs and the funding workflows share: their access to the node, and how they refuse a call.
 */
package lnhub.actors.services;
