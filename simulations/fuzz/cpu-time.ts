/** Milliseconds that this thread has had a processor: unlike a clock's, others on the machine do not lengthen them. */
export function cpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}
