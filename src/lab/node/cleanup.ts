/** Runs cleanup when the program is interrupted or exits, so that no server and no temporary folder outlives it. */

export interface Cleanup {
  /** Stops the processes, waits for them, and removes the files. */
  dispose(): Promise<void>;
  /** Does as much of `dispose` as is possible without waiting. */
  disposeNow(): void;
}

const signals = ["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT"] as const;

/** Registers a cleanup, and returns the function that unregisters it. */
export function registerCleanup(cleanup: Cleanup): () => void {
  const onExit = () => cleanup.disposeNow();
  const onSignal = (signal: NodeJS.Signals) => {
    // Clean up, and then raise the signal again. `dispose` has unregistered this handler by then, so the signal ends
    // the program as a shell expects.
    void cleanup.dispose().finally(() => process.kill(process.pid, signal));
  };
  process.on("exit", onExit);
  for (const signal of signals) process.on(signal, onSignal);
  return () => {
    process.off("exit", onExit);
    for (const signal of signals) process.off(signal, onSignal);
  };
}
