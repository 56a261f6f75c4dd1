/**
 * What the entities of channels, payments and invoices share.
 */
package lnhub.actors.entity;
