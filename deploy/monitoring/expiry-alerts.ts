import { EXPIRY_DAYS, EXPIRY_METRIC, formatSelection } from "@mobilecoin-ts/operations/health";
import type { AlertGroup } from "./alert.ts";

const { name: METRIC, collateralKind: COLLATERAL } = EXPIRY_METRIC;
const DAY_SECONDS = 86_400;

const RENEWAL = [
  "Renew the certificate according to the alert's `kind` label. If your certificates are short-lived by design, lower the threshold.",
  "",
  "| `kind` | Configured with | Renewal |",
  "|---|---|---|",
  "| `report_chain` | `--signing-chain` | [Replace the files](../operators/fog-certificates.md#create-report-certificates). |",
  "| `tls_server` | `tls-chain` in a listen URI, `--tls-chain` | [Replace the files](../operators/tls.md). |",
  "| `tls_client`, `ca` | PostgreSQL's `sslcert` and `sslrootcert` | Replace the files. New connections use them. |",
  "| `ca` | `ca-bundle` in a URI, `--pccs-ca`, `NODE_EXTRA_CA_CERTS` | Replace the file, and restart the server. |",
  "",
  "**Replace a file by renaming a complete copy,** because a TLS chain that ends right after its leaf cannot be recognized as truncated. Servers reload report and TLS certificates on SIGHUP, and within a second of a change, including a symlink swap in a Kubernetes Secret volume. Kubernetes does not update a Secret that is mounted with `subPath`.",
  "",
  "If the alert continues, search the log for `reload failed`. A server keeps its current certificate and retries if the new files are truncated, mismatched, expired or not yet valid, or have a wrong intermediate.",
].join("\n");

/** Returns the rule and samples for certificates or collateral whose remaining validity is below the limit for `severity`. */
function expiresWithin(subject: keyof typeof EXPIRY_DAYS, severity: "warning" | "critical") {
  const isCollateral = subject === "collateral";
  const [kind, otherKind] = isCollateral ? [COLLATERAL, "report_chain"] : ["report_chain", COLLATERAL];
  const series = (name: string) => `${METRIC}{instance="a",kind="${name}",source="s"}`;
  const seconds = EXPIRY_DAYS[subject][severity] * DAY_SECONDS;
  return {
    when: `${formatSelection(METRIC, { kind: isCollateral ? COLLATERAL : { noneOf: [COLLATERAL] } })} - time() < ${seconds}`,
    lasting: "5m",
    severity,
    example: {
      [series(kind)]: `${seconds}x40`,
      [`${METRIC}{kind="vm",exported_kind="${kind}"}`]: `${seconds}x40`,
    },
    exampleLabels: [`kind="${kind}"`, 'kind="vm"'],
    counterexample: { [series(kind)]: `${seconds + 3600}x40`, [series(otherKind)]: "0x40" },
  };
}

export const expiryAlerts: AlertGroup = {
  name: "expiry",
  title: "Certificates and attestation collateral",
  alerts: [
    {
      name: "CertificateExpiresSoon",
      ...expiresWithin("certificate", "warning"),
      summary: `A certificate in {{ $labels.source }} on {{ $labels.instance }} has less than ${EXPIRY_DAYS.certificate.warning} days left`,
      fogHostTodo:
        "[Renew the report certificate](../operators/fog-maintenance.md#renew-the-report-certificate) if `kind` is `report_chain`. For `tls_server`, replace the files that `fog.toml` names. Renew other kinds as on any server.",
      todo: RENEWAL,
    },
    {
      name: "CertificateExpiryImminent",
      ...expiresWithin("certificate", "critical"),
      summary:
        "A certificate in {{ $labels.source }} on {{ $labels.instance }} has expired or expires within a day",
      todo: "[Renew it](#certificateexpiressoon) immediately. An expired report chain stops your users' payments, and an expired TLS certificate or CA stops new connections.",
    },
    {
      name: "CollateralExpiresSoon",
      ...expiresWithin("collateral", "warning"),
      summary: `The attestation collateral ({{ $labels.source }}) of {{ $labels.instance }} has less than ${EXPIRY_DAYS.collateral.warning} days left`,
      todo: "If `EvidenceIsOld` is also firing, resolve that alert first. Otherwise, the collateral service (`--pccs-url`) is returning old documents: check that it can reach Intel, and refresh its cache. The server requests collateral every 18 hours, and renewal is then automatic, also for the published Fog report.",
    },
    {
      name: "CollateralExpiryImminent",
      ...expiresWithin("collateral", "critical"),
      summary:
        "The attestation collateral ({{ $labels.source }}) of {{ $labels.instance }} has expired or expires within a day",
      todo: "Clients reject an enclave whose collateral has expired. Refresh the collateral service's cache immediately. The server now requests collateral every 10 minutes, so it needs no restart.",
    },
  ],
};
