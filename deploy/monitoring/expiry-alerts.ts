import type { AlertGroup } from "./alert.ts";

const METRIC = "certificate_expiry_timestamp_seconds";
const COLLATERAL = "attestation_collateral";
const DAY_SECONDS = 86_400;

/** Returns the rule and samples for certificates or collateral with less than `days` left. */
function expiresWithin(days: number, subject: "certificate" | "collateral") {
  const isCollateral = subject === "collateral";
  const [kind, otherKind] = isCollateral ? [COLLATERAL, "report_chain"] : ["report_chain", COLLATERAL];
  const series = (name: string) => `${METRIC}{instance="a",kind="${name}",source="s"}`;
  const seconds = days * DAY_SECONDS;
  return {
    when: `${METRIC}{kind${isCollateral ? "=" : "!="}"${COLLATERAL}"} - time() < ${seconds}`,
    lasting: "5m",
    example: { [series(kind)]: `${seconds}x40` },
    counterexample: { [series(kind)]: `${seconds + 3600}x40`, [series(otherKind)]: "0x40" },
  };
}

export const expiryAlerts: AlertGroup = {
  name: "expiry",
  title: "Certificates and attestation collateral",
  alerts: [
    {
      name: "CertificateExpiresSoon",
      ...expiresWithin(14, "certificate"),
      severity: "warning",
      summary: "A certificate in {{ $labels.source }} on {{ $labels.instance }} has less than 14 days left",
      todo: "Renew it as described for its [`kind` label](monitoring.md#certificate-expiry). If you have already replaced the file, search the log for `reload failed`. If your certificates are short-lived by design, lower the threshold.",
    },
    {
      name: "CertificateExpiryImminent",
      ...expiresWithin(1, "certificate"),
      severity: "critical",
      summary:
        "A certificate in {{ $labels.source }} on {{ $labels.instance }} has expired or expires within a day",
      todo: "[Renew it](monitoring.md#certificate-expiry) immediately. With an expired report chain, your users can neither send nor receive payments. With an expired TLS certificate or CA, new connections fail.",
    },
    {
      name: "CollateralExpiresSoon",
      ...expiresWithin(7, "collateral"),
      severity: "warning",
      summary:
        "The attestation collateral ({{ $labels.source }}) of {{ $labels.instance }} has less than 7 days left",
      todo: "If `EvidenceIsOld` is also firing, resolve that alert first. Otherwise, the collateral service (`--pccs-url`) is returning old documents: check that it can reach Intel, and refresh its cache. The server requests collateral every 18 hours.",
    },
    {
      name: "CollateralExpiryImminent",
      ...expiresWithin(1, "collateral"),
      severity: "critical",
      summary:
        "The attestation collateral ({{ $labels.source }}) of {{ $labels.instance }} has expired or expires within a day",
      todo: "Clients reject an enclave whose collateral has expired. Refresh the collateral service's cache immediately. The server now requests collateral every 10 minutes, so it needs no restart.",
    },
  ],
};
