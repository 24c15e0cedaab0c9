import { type Manifest, ofKind } from "./manifests.ts";
import { type Labels, matches } from "./pod-schema.ts";

/** The namespace in which the test's ingress controller runs. */
export const INGRESS_NAMESPACE = "haproxy-controller";

/** The origin of a connection: a pod in the deployment's namespace, or any pod in another namespace. */
export type Client = { readonly labels: Labels } | { readonly namespace: string };

/** Returns whether the NetworkPolicies among `objects` let a client connect to a port of a pod. */
export function isAllowed(
  objects: readonly Manifest[],
  client: Client,
  pod: Labels,
  port: { readonly name: string; readonly containerPort: number },
): boolean {
  const policies = ofKind(objects, "NetworkPolicy").filter(({ spec }) => matches(spec.podSelector, pod));
  if (policies.length === 0) return true;
  return policies
    .flatMap(({ spec }) => spec.ingress)
    .filter(({ ports }) =>
      ports.some((allowed) => allowed.port === port.name || allowed.port === port.containerPort),
    )
    .flatMap(({ from }) => from)
    .some((peer) =>
      "podSelector" in peer
        ? "labels" in client && matches(peer.podSelector, client.labels)
        : "namespace" in client &&
          matches(peer.namespaceSelector, { "kubernetes.io/metadata.name": client.namespace }),
    );
}
