/**
 * The image's Node.js flags, for a small footprint (docs/development/decisions/0006): one V8 worker thread, no
 * optimization of undici's WebAssembly HTTP parser (its memory is never released), and a young generation large enough
 * for polling thousands of pods. Scavenges continue during old-generation marking, so that short-lived garbage is not
 * promoted. The image also tunes malloc to release memory, and caches the compiled bundle.
 */
export const nodeFlags = [
  '--max-semi-space-size=4',
  '--v8-pool-size=1',
  '--no-separate-gc-phases',
  '--no-wasm-tier-up',
  '--no-wasm-dynamic-tiering',
];
