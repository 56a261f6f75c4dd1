/**
 * The house rules, held over the sources and classes of every module: which way dependencies point, what pure means,
 * what lies where, what the manual points to. Each rule has a test that plants a fault and demands that it is found.
 * Rules for single source files are Checkstyle's, in .ci/checkstyle.xml. What the hub does is not tested here.
 */
package lnhub.house;
