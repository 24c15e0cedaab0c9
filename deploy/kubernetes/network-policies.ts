import type { NetworkPolicy, NetworkPolicyPeer } from "kubernetes-types/networking/v1.js";
import type { Settings } from "./settings.ts";

/**
 * Returns policies that deny all incoming connections except those that the deployment needs. Admin ports, ingest's
 * operator port and the object store's internal ports are unauthenticated. The policies do not affect probes or
 * `kubectl exec`.
 */
export function networkPolicies(settings: Settings): readonly NetworkPolicy[] {
  const ingressController = inNamespace(settings.ingressNamespace);
  const ledgerReaders = ["fog-ingest", "fog-ledger", "key-image-store"];
  const databaseClients = [
    "fog-ingest",
    "fog-report",
    "fog-view-store",
    "recovery-database-migrations",
    "recovery-database-backup",
  ];
  return [
    policy("deny-by-default", { podSelector: {} }),
    policy("metrics", {
      podSelector: {},
      ingress: [{ from: [inNamespace(settings.monitoringNamespace)], ports: [{ port: "admin" }] }],
    }),
    allow("consensus-node", ["client", "peer"], ingressController),
    ...["fog-report", "fog-view", "fog-ledger"].map((app) => allow(app, ["client"], ingressController)),
    allow("fog-view-store", ["client"], apps("fog-view")),
    allow("key-image-store", ["client"], apps("fog-ledger")),
    allow("fog-ingest", ["peer"], apps("fog-ingest")),
    allow("recovery-database", ["postgres"], apps(...databaseClients)),
    allow("object-store", ["s3"], apps("consensus-node", ...ledgerReaders)),
  ];
}

/** Returns a policy that opens the named ports of an app's pods to one kind of client. */
function allow(app: string, ports: readonly string[], client: NetworkPolicyPeer): NetworkPolicy {
  return policy(app, {
    podSelector: { matchLabels: { app } },
    ingress: [{ from: [client], ports: ports.map((port) => ({ port })) }],
  });
}

function policy(name: string, spec: NonNullable<NetworkPolicy["spec"]>): NetworkPolicy {
  return {
    apiVersion: "networking.k8s.io/v1",
    kind: "NetworkPolicy",
    metadata: { name },
    spec: { policyTypes: ["Ingress"], ...spec },
  };
}

function apps(...values: string[]): NetworkPolicyPeer {
  return { podSelector: { matchExpressions: [{ key: "app", operator: "In", values }] } };
}

function inNamespace(name: string): NetworkPolicyPeer {
  return { namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": name } } };
}
