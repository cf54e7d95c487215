/** The fields of a log line. They are flat, and never hold a token, a header or a body. */
export type LogFields = Readonly<Record<string, unknown>>;

/** A structured logger, which pino implements. The message says what happened, and the fields identify the object. */
export interface Log {
  debug(fields: LogFields, message: string): void;
  info(fields: LogFields, message: string): void;
  warn(fields: LogFields, message: string): void;
  error(fields: LogFields, message: string): void;
}
