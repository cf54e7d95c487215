/** A pod's peer address, by which the start script recognizes its member. */
export function addressOf(pod: string, host = `${pod}.arc`): string {
  return `${host}:2380`;
}
