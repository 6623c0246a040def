/**
 * Decides whose data survives (ZAB-20) and who may vote (ZAB-21). ADR 19 argues why the rules are safe and live.
 *
 * <p>{@code Verdict.of} is the pure function that holds the rules. {@code HistoryGuard} collects its inputs and applies its result.
 */
package io.matriarch.core.zab.identity;
