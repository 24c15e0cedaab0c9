/** Returns this thread's CPU time in milliseconds. Unlike elapsed time, it is not inflated by other processes. */
export function cpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}
