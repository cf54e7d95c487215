import { describe, expect, test } from '@jest/globals';
import { HttpError, type HttpErrorCode } from '../../src/ports/http-error.ts';
import { classifyReadError } from '../../src/stores/read-failure.ts';

describe('no answer', () => {
  test.each<[HttpErrorCode, string]>([
    ['unresolved', 'unreachable'],
    ['refused', 'unreachable'],
    ['closed', 'unreachable'],
    ['aborted', 'unreachable'],
    ['timeout', 'timeout'],
    ['tls', 'tls'],
    ['tooLarge', 'invalid'],
    ['protocol', 'invalid'],
  ])('%s: %s', (code, failure) =>
    expect(classifyReadError(new HttpError(code, 'why'))).toEqual({ kind: 'failed', failure, message: 'why' }),
  );

  test('a connection that broke may be a service mesh’s doing', () => {
    const told = classifyReadError(new HttpError('reset', 'The connection broke'));
    expect(told).toMatchObject({
      failure: 'unreachable',
      message: expect.stringMatching(/^The connection broke\. .* service mesh .* mTLS$/),
    });
  });

  test.each([new TypeError('Bearer secret'), 'Bearer secret', undefined])('%p is no reason to tell', (error) =>
    expect(JSON.stringify(classifyReadError(error))).not.toContain('secret'),
  );
});
