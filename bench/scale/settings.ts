/** MiB. It sizes this operator's connection budget and is the peer's GOMEMLIMIT. It is not enforced. */
export const memoryLimit = Number(process.env['MEMORY'] ?? 512);

/** Whether to skip the removals and the failures, and to run the operators at the same time. */
export const isRestOnly = process.env['REST'] === '1';

const usualPhases = ['start', 'settle', 'rest', 'removals', 'mass-removal', 'lost-pods', 'silent-failures'] as const;
const phaseNames = [...usualPhases, 'restart'] as const;
type Phase = (typeof phaseNames)[number];

/** The phases to run. Every run starts, and a rest follows `settle` even if that is not named. */
export const phases: ReadonlySet<Phase> = new Set(
  process.env['PHASES']?.split(',').map(toPhase) ?? (isRestOnly ? ['rest'] : usualPhases),
);

function toPhase(name: string): Phase {
  const phase = phaseNames.find((each) => each === name);
  if (phase === undefined) throw new Error(`PHASES must be a list of ${phaseNames.join(', ')}`);
  return phase;
}

/**
 * Seconds for which CPU and memory are measured at rest. The default is a multiple of both poll intervals, and includes
 * one certificate review.
 */
export const restSeconds = Number(process.env['REST_SECONDS'] ?? 300);

/** A system's OpenSSL configuration may add key shares, which makes every handshake of Node.js more expensive. */
export const defaultOpenSsl = { OPENSSL_CONF: '/dev/null' } as const;
