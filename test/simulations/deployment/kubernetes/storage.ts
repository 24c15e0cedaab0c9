import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { ContainerSpec, Volume } from "../../../testkit/kubernetes/pod-schema.ts";
import type { Sandbox } from "../sandbox/sandbox.ts";

export type Entries = ReadonlyMap<string, Buffer>;

/** The limit of Kubernetes for the data in one Secret or ConfigMap. */
const MAX_BYTES = 2 ** 20;

/** The cluster's Secrets, ConfigMaps and persistent volumes, and the ways in which pods use them. */
export class Storage {
  readonly #sandbox: Sandbox;
  readonly #objects = new Map<string, Entries>();
  readonly #claims = new Map<string, string>();

  constructor(sandbox: Sandbox) {
    this.#sandbox = sandbox;
  }

  create(kind: "secret" | "configmap", name: string, entries: Entries): void {
    if (Buffer.concat([...entries.values()]).length > MAX_BYTES)
      throw new Error(`${kind} ${name} is too large`);
    this.#objects.set(`${kind} ${name}`, entries);
  }

  /** @throws Error if the object does not exist. */
  entries(kind: "secret" | "configmap", name: string): Entries {
    const entries = this.#objects.get(`${kind} ${name}`);
    if (entries === undefined) throw new Error(`the manual did not create ${kind} ${name}`);
    return entries;
  }

  /** Provisions a persistent volume, unless the claim already has one. */
  addClaim(name: string): void {
    if (!this.#claims.has(name)) this.#claims.set(name, this.#sandbox.newDirectory());
  }

  /** Returns the directory for one of a pod's volumes. Kubernetes mounts Secrets and ConfigMaps read-only. */
  provide(volume: Volume): { readonly source: string; readonly isWritable: boolean } {
    if ("persistentVolumeClaim" in volume) {
      const source = this.#claims.get(volume.persistentVolumeClaim.claimName);
      if (source === undefined) throw new Error(`the claim of volume ${volume.name} does not exist`);
      return { source, isWritable: true };
    }
    const source = this.#sandbox.newDirectory();
    if ("emptyDir" in volume) return { source, isWritable: true };
    const write = (path: string, content: Buffer | undefined): void => {
      if (content === undefined) throw new Error(`volume ${volume.name} has no entry for ${path}`);
      mkdirSync(dirname(join(source, path)), { recursive: true });
      writeFileSync(join(source, path), content, { mode: 0o644 });
    };
    if ("secret" in volume) {
      for (const [key, content] of this.entries("secret", volume.secret.secretName)) write(key, content);
      return { source, isWritable: false };
    }
    for (const { configMap } of "projected" in volume ? volume.projected.sources : [volume]) {
      const entries = this.entries("configmap", configMap.name);
      const items = configMap.items ?? [...entries.keys()].map((key) => ({ key, path: key }));
      for (const { key, path } of items) write(path, entries.get(key));
    }
    return { source, isWritable: false };
  }

  /** Returns a container's variables. As in Kubernetes, a value can refer to an earlier variable as `$(NAME)`. */
  environment(pod: string, { envFrom, env }: ContainerSpec): Record<string, string> {
    const variables: Record<string, string> = {};
    for (const { secretRef } of envFrom) {
      for (const [name, value] of this.entries("secret", secretRef.name)) variables[name] = value.toString();
    }
    for (const { name, value, valueFrom } of env) {
      if (valueFrom === undefined) variables[name] = expand(value, variables);
      else if ("fieldRef" in valueFrom) variables[name] = pod;
      else if ("secretKeyRef" in valueFrom) {
        const { name: secret, key } = valueFrom.secretKeyRef;
        const found = this.entries("secret", secret).get(key);
        if (found === undefined) throw new Error(`the secret ${secret} has no key ${key}`);
        variables[name] = found.toString();
      } else {
        const { name: configMap, key } = valueFrom.configMapKeyRef;
        const found = this.#objects.get(`configmap ${configMap}`)?.get(key);
        if (found !== undefined) variables[name] = found.toString();
      }
    }
    return variables;
  }
}

/** Replaces each `$(NAME)` for which a variable exists, and each `$$` with `$`. */
export function expand(text: string, variables: Readonly<Record<string, string>>): string {
  return text.replaceAll(/\$\$|\$\((\w+)\)/g, (match, name?: string) =>
    name === undefined ? "$" : (variables[name] ?? match),
  );
}
