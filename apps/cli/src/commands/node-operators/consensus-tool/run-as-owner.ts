import { statSync } from "node:fs";
import { dirname } from "node:path";

/**
 * Runs `work` as the owner of a file, or of its directory if the file is missing. It has no effect unless the caller is
 * root. Only root can read a node's environment file, but the node must be able to open the files that `work` creates.
 */
export async function runAsOwner(path: string, work: () => Promise<void>): Promise<void> {
  const { geteuid, getegid, seteuid, setegid } = process;
  if (geteuid?.() !== 0 || !getegid || !seteuid || !setegid) return work();
  const optional = { throwIfNoEntry: false } as const;
  const owner = statSync(path, optional) ?? statSync(dirname(path), optional);
  if (owner === undefined || owner.uid === 0) return work();

  const group = getegid();
  try {
    setegid(owner.gid);
    seteuid(owner.uid);
    await work();
  } finally {
    seteuid(0);
    setegid(group);
  }
}
