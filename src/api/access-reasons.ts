/** The reasons about access to the store, by the operator or by clients. Part of the list in `reasons.ts`. */
export const accessReasons = {
  AdminUnreachable: {
    meaning:
      'Too few admin endpoints respond to determine the state of the cluster. Ready is False instead of Unknown if ' +
      'a certificate has expired.',
    remedy:
      'Check the pod in the message, spec.admin.port, spec.admin.scheme, NetworkPolicies, and that the TLS ' +
      'certificates of the pods are trusted.',
  },
  NoPodReady: {
    meaning: 'The store has quorum, but none of its pods is Ready, so a Service sends no client there.',
    remedy: 'Describe a pod to see why its readiness probe fails (docs/runbooks/no-pod-ready.md).',
  },
  TokenExpiring: {
    meaning:
      'Event: the static Vault or OpenBao token has reached its maximum TTL, and expires at the time in the message.',
    remedy: 'Put a periodic token into the Secret of spec.admin.tokenSecretRef, or use spec.admin.kubernetesAuth.',
  },
  CertificateExpiring: {
    meaning: 'Event: a TLS certificate is in the last twelfth of its lifetime, and expires within 28 days.',
    remedy: 'Renew the certificate that the message names. See docs/runbooks/certificate-expiring.md.',
  },
  CertificateExpired: {
    meaning: 'Event: a TLS certificate has expired. The pods that depend on it count as not live.',
    remedy: 'Renew the certificate that the message names. See docs/runbooks/certificate-expired.md.',
  },
  AdminUnauthorized: {
    meaning: 'The credentials are missing or were rejected.',
    remedy:
      'Check the Secrets referenced in spec.admin, or the login error in the message. The message also says when the ' +
      'operator retries, and how to retry now.',
  },
  AdminForbidden: {
    meaning: 'The credentials may not remove members. On NATS, this includes a rejected login on the client port.',
    remedy:
      'Grant the permission that the message names, or on NATS correct the system user. See docs/stores/README.md.',
  },
} as const;
