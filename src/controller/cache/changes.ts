/**
 * Thrown by a pass when what it rests on has changed meanwhile: nothing was sent and nothing has failed, the facts are
 * gathered anew.
 */
export class StaleReadError extends Error {
  override readonly name = 'StaleReadError';
}
