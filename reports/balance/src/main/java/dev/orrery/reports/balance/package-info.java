/**
 * The load-balance report of {@code orrery balance}. {@link dev.orrery.reports.balance.BalanceAnalysis} places the keys
 * of a file and tries changes, failures and other algorithms. {@link dev.orrery.reports.balance.BalanceReport} presents
 * the results. No simulation is involved.
 */
@NullMarked
package dev.orrery.reports.balance;

import org.jspecify.annotations.NullMarked;
