/** MiB. It sizes this operator's connection budget and is the peer's GOMEMLIMIT. It is not enforced. */
export const memoryLimit = Number(process.env['MEMORY'] ?? 512);

/** Whether to skip the removals and the failures. */
export const isRestOnly = process.env['REST'] === '1';

/**
 * Seconds for which CPU and memory are measured at rest. The default is a multiple of both poll intervals, and includes
 * one certificate review.
 */
export const restSeconds = Number(process.env['REST_SECONDS'] ?? 300);

/** A system's OpenSSL configuration may add key shares, which makes every handshake of Node.js more expensive. */
export const defaultOpenSsl = { OPENSSL_CONF: '/dev/null' } as const;
