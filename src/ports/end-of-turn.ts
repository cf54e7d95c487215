let end: Promise<void> | undefined;

/**
 * Resolves once the event loop has read all its sockets. Those who wait for it go on in step: all answers are parsed, then all
 * are judged, then the next questions are written. So each part of the code is fetched into the processor's caches once, not
 * once for every answer.
 */
export function endOfTurn(): Promise<void> {
  end ??= new Promise((resolve) => {
    setImmediate(() => {
      end = undefined;
      resolve();
    });
  });
  return end;
}
