/** What a cluster costs beyond as many separate hubs with the same load in all. */
package lnhub.load.scale;
