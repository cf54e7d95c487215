import type { HttpResponse } from '../ports/http.ts';

/** Thrown within a driver for any answer but a success. */
export class StatusError extends Error {
  override readonly name = 'StatusError';
  readonly response: HttpResponse;

  constructor(response: HttpResponse) {
    super(`HTTP ${response.status}`);
    this.response = response;
  }
}
