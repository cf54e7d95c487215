/**
 * The field manager of the plugin's changes, and of the kubectl commands that messages and docs suggest. Flux's
 * kustomize-controller takes over every manager whose name starts with `kubectl`, and then removes its fields.
 */
export const manualManager = 'raft-manual';
