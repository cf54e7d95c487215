/** Facts about members, pods and scaling for which a user may have a remedy. */
export type MemberSymptom = { readonly kind: 'PodNotRunning'; readonly pod: string; readonly reason: string };
