#!/usr/bin/env node
// oxlint-disable-next-line import/no-unassigned-import -- must run before the other imports
import './node-version.ts';
import { isatty } from 'node:tty';
import { createClock } from '../ports/clock.ts';
import { Terminal } from './io/terminal.ts';
import { interruption, prompt } from './io/user.ts';
import { run } from './program.ts';
import { exitCodes } from './io/outcome.ts';

const { stdout, stderr, env, argv } = process;

// A reader such as `head` closed the pipe. Node.js would print a stack trace and exit with 1, which means findings.
stdout.on('error', () => process.exit(exitCodes.unknown));
process.on('uncaughtException', (error) => {
  new Terminal(stdout, stderr, env).error(error.message);
  process.exit(exitCodes.unknown);
});
// The clock's timers do not keep the process alive.
setInterval(() => {}, 60_000);

const user = {
  interruption: () => interruption(process),
  prompt: isatty(0) && stderr.isTTY ? async (question: string) => prompt(process, question) : undefined,
};

// The executable is CommonJS, which has no top-level await.
void run(argv.slice(2), { terminal: new Terminal(stdout, stderr, env), clock: createClock(), env, ...user }).then(
  (code) => stderr.write('', () => stdout.write('', () => process.exit(code))),
);
