import type { View } from '../../membership/model/evidence.ts';

/** The parts of a view that differ between the active node and a standby. */
export type NodeView = Omit<View, 'clusterName' | 'version' | 'term' | 'lastLogTerm' | 'forwarded'>;
