/**
 * Decides whose data survives (ZAB-20) and who may vote (ZAB-21). ADR 19 argues why the rules are safe and live.
 *
 * <p>Each rule is a pure function in a class named {@code *Rules}, and ZAB-22 lists them. {@code HistoryGuard} collects their inputs and
 * applies their results. The exhaustive model in the tests calls the same functions.
 */
package io.matriarch.core.zab.identity;
