/**
 * Charts and tables as plain data. This package determines the series, units, scales, labels and legend of every chart. The SVG and
 * JFreeChart renderers only draw what the plots and their layouts describe.
 */
@NullMarked
package dev.orrery.reports.plot;

import org.jspecify.annotations.NullMarked;
