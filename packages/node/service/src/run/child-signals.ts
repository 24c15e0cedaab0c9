/**
 * The Node.js flags for a child process that stops with its parent. A signal to all of a service's processes also reaches
 * such a child, in which SIGUSR1 would open an unauthenticated debugger and SIGHUP would be fatal. Flags apply before the
 * program loads, and are not part of an enclave's measured bundle.
 */
export const CHILD_SIGNAL_FLAGS = [
  "--disable-sigusr1",
  "--import=data:text/javascript,process.on('SIGUSR1',()=>{}).on('SIGHUP',()=>{})",
] as const;
