/** Stops the servers and removes temporary folders when the program exits or is interrupted. */

export interface Cleanup {
  /** Stops the processes, waits for them, and removes the files. */
  dispose(): Promise<void>;
  /** A synchronous version of `dispose`, which does not wait for the processes to end. */
  disposeNow(): void;
}

const signals = ["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT"] as const;

/** Registers a cleanup, and returns the function that unregisters it. */
export function registerCleanup(cleanup: Cleanup): () => void {
  const onExit = () => cleanup.disposeNow();
  const onSignal = (signal: NodeJS.Signals) => {
    // After cleaning up, send the same signal again, so that the shell sees why the program ended. `dispose` has
    // removed this handler by then.
    void cleanup.dispose().finally(() => process.kill(process.pid, signal));
  };
  process.on("exit", onExit);
  for (const signal of signals) process.on(signal, onSignal);
  return () => {
    process.off("exit", onExit);
    for (const signal of signals) process.off(signal, onSignal);
  };
}
