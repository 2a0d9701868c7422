/**
 * Reports for build servers. Each command describes its outcome as one {@link
 * dev.swarmsim.cli.ci.CiResult}, which {@link dev.swarmsim.cli.ci.JUnitXml}, {@link
 * dev.swarmsim.cli.ci.SarifLog} and {@link dev.swarmsim.cli.ci.GitHubAnnotations} write. {@link
 * dev.swarmsim.cli.ci.Checkout} turns a file's name into the path that the server expects, and
 * {@link dev.swarmsim.cli.ci.HelmCharts} finds the file of a template.
 */
package dev.swarmsim.cli.ci;
