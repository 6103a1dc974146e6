/** Stops the servers and removes temporary folders when the program exits or is interrupted. */

export interface Cleanup {
  /** Stops the processes, waits for them, and removes the files. */
  dispose(): Promise<void>;
  /** A synchronous version of `dispose`, which does not wait for the processes to end. */
  disposeNow(): void;
}

const signals = ["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT"] as const;

/** Runs `cleanup` when the program exits or is interrupted. Call the returned function to cancel this. */
export function registerCleanup(cleanup: Cleanup): () => void {
  const onExit = () => cleanup.disposeNow();
  const onSignal = (signal: NodeJS.Signals) => {
    // Clean up, then send the signal again, so that the shell sees why the program ended. This does not loop, because
    // `dispose` removes this handler.
    void cleanup.dispose().finally(() => process.kill(process.pid, signal));
  };
  process.on("exit", onExit);
  for (const signal of signals) process.on(signal, onSignal);
  return () => {
    process.off("exit", onExit);
    for (const signal of signals) process.off(signal, onSignal);
  };
}
