import { peerIdOf } from './peer-id.ts';

const maxLength = 48;

/** `ACCOUNT/STREAM`. A stream's name has no slash, so it is unique. */
export function groupName(account: string, stream: string): string {
  return `${displayName(account)}/${displayName(stream)}`;
}

/** A name that clients chose, as bounded printable ASCII. One that had to be changed stays unique through a hash. */
export function displayName(name: string): string {
  const shown = name.slice(0, maxLength).replaceAll(/[^\x21-\x7d]/g, '?');
  return shown === name ? name : `${shown}~${peerIdOf(name)}`;
}
