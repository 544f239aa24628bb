/**
 * A user's program, which uses each Java type and method that the manual and the examples show. It lies outside
 * Minos's packages, so it sees only public members, and it stops compiling if one of them changes. It is never run.
 *
 * <p>Change it only together with an upgrade step in the changelog, or to add what the manual newly shows.
 */
package com.example.manual;
