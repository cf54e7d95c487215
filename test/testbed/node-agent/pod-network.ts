/**
 * Rewrites wildcard and localhost addresses to the pod's own, because all pods share one network here. Only addresses
 * with a port are rewritten.
 */
export function onPodNetwork(text: string, address: string): string {
  return text.replaceAll(/(?<![\w.:-])(?:0\.0\.0\.0|127\.0\.0\.1|localhost)(?=:\d)/g, address);
}
