import { globSync, readFileSync } from "node:fs";
import { totalmem } from "node:os";
import { readCgroupLimit } from "./cgroup-limit.ts";

/** A host's memory in bytes. Enclaves use `enclave` if the kernel reports memory that is reserved for SGX. */
export interface HostMemory {
  readonly ordinary: number;
  readonly enclave?: number | undefined;
}

/** Returns the usable memory. Linux does not count the memory that is reserved for SGX in its total. */
export function measureHostMemory({ usesSgx }: { readonly usesSgx: boolean }): HostMemory {
  const ordinary = Math.min(totalmem(), process.constrainedMemory() || Infinity, readCgroupLimit());
  const files = usesSgx ? globSync("/sys/devices/system/node/node*/x86/sgx_total_bytes") : [];
  const enclave = files.reduce((sum, file) => sum + Number(readFileSync(file, "utf8")), 0);
  return { ordinary, enclave: enclave || undefined };
}
