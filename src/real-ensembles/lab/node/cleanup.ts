interface Cleanup {
  dispose(): Promise<void>;
  /** Does not wait for the processes to end. */
  disposeNow(): void;
}

const signals = ["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT"] as const;

/** Runs `cleanup` when the program exits or is interrupted. Call the returned function to cancel this. */
export function registerCleanup(cleanup: Cleanup): () => void {
  const onExit = () => cleanup.disposeNow();
  const onSignal = (signal: NodeJS.Signals) => {
    // Send the signal again, so that the shell sees why the program ended. `dispose` removes this handler.
    void cleanup.dispose().finally(() => process.kill(process.pid, signal));
  };
  process.on("exit", onExit);
  for (const signal of signals) process.on(signal, onSignal);
  return () => {
    process.off("exit", onExit);
    for (const signal of signals) process.off(signal, onSignal);
  };
}
