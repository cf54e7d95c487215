import type { HttpAnswer } from '../ports/http.ts';

/** Thrown within a driver for any answer but a success. */
export class Refused extends Error {
  override readonly name = 'Refused';
  readonly answer: HttpAnswer;

  constructor(answer: HttpAnswer) {
    super(`HTTP ${answer.status}`);
    this.answer = answer;
  }
}
