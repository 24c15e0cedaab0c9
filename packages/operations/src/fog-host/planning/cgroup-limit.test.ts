import { mkdirSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { readCgroupLimit } from "./cgroup-limit.ts";

const SERVICE = "0::/a.slice/a-b.slice/fog.service";
const HYBRID = "5:cpu:/other\n4:memory:/a.slice/fog.service\n0::/a.slice/fog.service";

test.for<[string, string, Record<string, string>, number]>([
  [
    "a slice's limit applies to a service with a higher one",
    SERVICE,
    {
      "a.slice/memory.max": "2000",
      "a.slice/a-b.slice/memory.max": "max",
      "a.slice/a-b.slice/fog.service/memory.max": "3000",
      "other.slice/memory.max": "1000",
    },
    2000,
  ],
  [
    "the service's limit applies if it is the lowest",
    SERVICE,
    { "a.slice/memory.max": "2000", "a.slice/a-b.slice/fog.service/memory.max": "1000" },
    1000,
  ],
  ["memory.high counts", SERVICE, { "a.slice/memory.max": "2000", "a.slice/memory.high": "1500" }, 1500],
  ["max is not a limit", SERVICE, { "a.slice/memory.max": "max" }, Infinity],
  ["a cgroup namespace has its limit at the mount point", "0::/", { "memory.max": "2000" }, 2000],
  ["a container's limit applies to its services", SERVICE, { "memory.max": "2000" }, 2000],
  ["a namespace does not limit a process outside it", "0::/../fog", { "memory.max": "2000" }, Infinity],
  [
    "version 1 uses the memory controller's groups",
    HYBRID,
    {
      "memory/other/memory.limit_in_bytes": "1000",
      "memory/a.slice/memory.limit_in_bytes": "2000",
      "memory/a.slice/fog.service/memory.limit_in_bytes": "9223372036854771712",
    },
    2000,
  ],
  [
    "version 1 reports the limit of a container's hidden ancestors",
    "4:cpu,memory:/docker/1f",
    {
      "memory/memory.limit_in_bytes": "3000",
      "memory/memory.stat": "cache 5\nhierarchical_memory_limit 2000\ntotal_rss 7",
    },
    2000,
  ],
  ["a system without cgroups has no limit", "", {}, Infinity],
])("%s", ([, membership, groups, expected]) => {
  using root = mkdtempDisposableSync(join(tmpdir(), "cgroup-"));
  const write = (path: string, text: string) => {
    const file = join(root.path, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `${text}\n`);
  };
  if (membership !== "") write("proc/self/cgroup", membership);
  for (const [path, text] of Object.entries(groups)) write(`sys/fs/cgroup/${path}`, text);
  expect(readCgroupLimit(root.path)).toBe(expected);
});
