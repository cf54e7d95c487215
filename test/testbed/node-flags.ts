/**
 * As an image is to run it, for a small footprint (docs/development/decisions/0006): one thread for V8's own work, no optimizing of
 * undici's HTTP parser (WebAssembly; memory that is never given back), and room for what is in use while thousands of pods are
 * asked. Young garbage is collected also while the old is marked: it would grow old with it. With a malloc that gives memory
 * back, and the compiled bundle kept between starts.
 */
export const nodeFlags = [
  '--max-semi-space-size=4',
  '--v8-pool-size=1',
  '--no-separate-gc-phases',
  '--no-wasm-tier-up',
  '--no-wasm-dynamic-tiering',
];
